package dev.kaptan.agent.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.SecurityContext;

import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;

/** The image's user is parsed as the kubelet parses it. */
class ImageUserTest {

    private static final PodSecurityContext NON_ROOT =
            new PodSecurityContextBuilder().withRunAsNonRoot(true).build();

    private static SecurityContext merged(String user, PodSecurityContext context) {
        var pod = TestPods.pod("Always", TestPods.container("app"));
        pod.getSpec().setSecurityContext(context);
        var image = new Image("sha256:1", List.of("app:1"), List.of(), 1, user, null);
        var profiles = new SeccompProfileLoader(Path.of("seccomp"), true, List.of());
        return new SecurityContextMerger(
                        pod, PodContainer.mainContainers(pod).getFirst(), image, profiles)
                .merge(List.of());
    }

    @ParameterizedTest
    @CsvSource({
        ", will run as root",
        "0, will run as root",
        "00, will run as root",
        "+0, will run as root",
        "-0, will run as root",
        "000:1000, will run as root",
        ":1000, will run as root",
        "root, non-numeric user (root)",
        "app:1000, non-numeric user (app)",
        "99999999999999999999, non-numeric user",
        "-1, invalid user id (-1)",
        "2147483648, invalid user id (2147483648)"
    })
    void runAsNonRootRejectsWhatIsNotAnOrdinaryUid(String user, String message) {
        assertThatThrownBy(() -> merged(user, NON_ROOT))
                .isInstanceOf(PodConfigException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "0100", "+7", "1000:0", "2147483647"})
    void runAsNonRootAcceptsOrdinaryUids(String user) {
        assertThat(merged(user, NON_ROOT).runAsUser()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        ", 0,",
        "0100:5, 100,",
        "+7, 7,",
        "app:5,, app",
        "99999999999999999999,, 99999999999999999999"
    })
    void passesTheUserOfTheImageWithoutItsGroup(String user, Long uid, String name) {
        for (var group : new Long[] {null, 9L}) {
            var security =
                    merged(user, new PodSecurityContextBuilder().withRunAsGroup(group).build());
            assertThat(security.runAsUser()).isEqualTo(uid);
            assertThat(security.runAsUsername()).isEqualTo(name);
            assertThat(security.runAsGroup()).isEqualTo(group);
        }
    }
}
