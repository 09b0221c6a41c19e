package dev.kaptan.agent.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.SecurityContext;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tests Pods that select capabilities, groups, and seccomp and AppArmor profiles. */
class SecurityProfilesTest {
    @TempDir Path directory;

    private SecurityContext merged(Pod pod) {
        return merged(pod, true);
    }

    private SecurityContext merged(Pod pod, boolean seccompDefault) {
        var image = new Image("sha256:1", List.of("busybox:1.36"), List.of(), 1, null, null);
        var container = PodContainer.mainContainers(pod).getFirst();
        var profiles =
                new SeccompProfileLoader(directory.resolve("seccomp"), seccompDefault, List.of());
        return new SecurityContextMerger(pod, container, image, profiles).merge(List.of());
    }

    private static Pod withSeccomp(String profile) {
        return new PodBuilder(TestPods.pod("Always", TestPods.container("app")))
                .editSpec()
                .withNewSecurityContext()
                .withNewSeccompProfile(profile, "Localhost")
                .endSecurityContext()
                .endSpec()
                .build();
    }

    private static Pod withAppArmor(String ofPod, String ofContainer) {
        return new PodBuilder(TestPods.pod("Always", TestPods.container("app")))
                .editSpec()
                .withNewSecurityContext()
                .withNewAppArmorProfile(null, ofPod)
                .endSecurityContext()
                .editFirstContainer()
                .withNewSecurityContext()
                .withNewAppArmorProfile(
                        ofContainer.equals("Localhost") ? "no-raw" : null, ofContainer)
                .endSecurityContext()
                .endContainer()
                .endSpec()
                .build();
    }

    @Test
    void readsAProfileFromTheNodesDirectory() throws IOException {
        var folder = Files.createDirectories(directory.resolve("seccomp/team"));
        Files.writeString(folder.resolve("strict.json"), "{\"defaultAction\": \"SCMP_ACT_ERRNO\"}");
        assertThat(merged(withSeccomp("team/strict.json")).seccompProfile())
                .isEqualTo("{\"defaultAction\": \"SCMP_ACT_ERRNO\"}");
    }

    @Test
    void aContainerWithoutAProfileIsConfinedUnlessTheNodeTurnsThatOff() {
        var pod = TestPods.pod("Always", TestPods.container("app"));
        assertThat(merged(pod, true).seccompProfile()).isNull();
        assertThat(merged(pod, false).seccompProfile()).isEqualTo("unconfined");

        var confined = withSeccomp("");
        confined.getSpec().getSecurityContext().getSeccompProfile().setType("RuntimeDefault");
        assertThat(merged(confined, false).seccompProfile()).isNull();
    }

    @Test
    void reportsWhichFileIsMissing() {
        assertThatThrownBy(() -> merged(withSeccomp("none.json")))
                .isInstanceOf(PodConfigException.class)
                .hasMessage(
                        "cannot load seccomp profile \"%s\": no such file or directory"
                                .formatted(directory.resolve("seccomp/none.json")));
    }

    /** The API server rejects such names, but static Pod manifests bypass its validation. */
    @Test
    void readsNothingOutsideTheDirectory() throws IOException {
        Files.writeString(directory.resolve("secret"), "key");
        for (var name : List.of("../secret", "/etc/passwd", "")) {
            assertThatThrownBy(() -> merged(withSeccomp(name)))
                    .isInstanceOf(PodConfigException.class)
                    .hasMessageNotContaining("key");
        }
    }

    @Test
    void containerAppArmorProfileOverridesThePodProfile() {
        assertThat(merged(withAppArmor("Unconfined", "Localhost")).appArmorProfile())
                .isEqualTo("no-raw");
        assertThat(merged(withAppArmor("RuntimeDefault", "Unconfined")).appArmorProfile())
                .isEqualTo("unconfined");
        assertThat(merged(withAppArmor("Unconfined", "RuntimeDefault")).appArmorProfile()).isNull();
    }

    @Test
    void rejectsProfilesOnlyIfTheKernelLacksAppArmor() throws IOException {
        var state = directory.resolve("enabled");
        var host = new AppArmorValidator(state);
        var confined = withAppArmor("Unconfined", "Localhost");
        assertThat(host.rejectionMessage(confined))
                .isEqualTo("Cannot enforce AppArmor: AppArmor is not enabled on the host");
        assertThat(host.rejectionMessage(withAppArmor("RuntimeDefault", "Unconfined"))).isNull();
        assertThat(host.rejectionMessage(TestPods.pod("Always", TestPods.container("app"))))
                .isNull();
        Files.writeString(state, "Y\n");
        assertThat(host.rejectionMessage(confined)).isNull();
    }

    @Test
    void ignoresUnknownCapabilitiesAndLetsADropWin() {
        var container = TestPods.container("app");
        container.setSecurityContext(
                new SecurityContextBuilder()
                        .withNewCapabilities()
                        .withAdd("net_admin", "CAP_SYS_TIME", "NO_SUCH", "CHOWN")
                        .withDrop("chown", "CAP_KILL", "NO_SUCH")
                        .endCapabilities()
                        .build());
        var merged = merged(TestPods.pod("Always", container));
        assertThat(merged.capabilitiesAdd()).containsExactly("NET_ADMIN");
        assertThat(merged.capabilitiesDrop()).containsExactly("CHOWN", "KILL");
    }

    @Test
    void passesTheGroupsAndTheirPolicyOn() {
        var pod = TestPods.pod("Always", TestPods.container("app"));
        assertThat(merged(pod).strictGroups()).isFalse();
        pod.getSpec()
                .setSecurityContext(
                        new PodSecurityContextBuilder()
                                .withFsGroup(9L)
                                .withSupplementalGroups(7L, 9L)
                                .withSupplementalGroupsPolicy("Strict")
                                .build());
        assertThat(merged(pod).strictGroups()).isTrue();
        assertThat(merged(pod).supplementalGroups()).containsExactly(9L, 7L);
    }
}
