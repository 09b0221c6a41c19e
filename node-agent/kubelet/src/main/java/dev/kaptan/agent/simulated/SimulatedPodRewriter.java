package dev.kaptan.agent.simulated;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecurityContext;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * Removes the settings that depend on the host's kernel or files: user namespaces, AppArmor and
 * Localhost seccomp profiles. A simulated node accepts them all.
 */
public final class SimulatedPodRewriter {

    private SimulatedPodRewriter() {}

    /** Returns the Pod to run: the given one, or a copy without those settings. */
    public static Pod of(Pod pod) {
        if (!dependsOnHost(pod)) {
            return pod;
        }
        var copy = new PodBuilder(pod).editSpec().withHostUsers(null).endSpec().build();
        var shared = copy.getSpec().getSecurityContext();
        if (shared != null) {
            shared.setAppArmorProfile(null);
            shared.setSeccompProfile(null);
        }
        containerContexts(copy)
                .forEach(own -> {
                    own.setAppArmorProfile(null);
                    own.setSeccompProfile(null);
                });
        return copy;
    }

    private static boolean dependsOnHost(Pod pod) {
        var shared = pod.getSpec().getSecurityContext();
        return Boolean.FALSE.equals(pod.getSpec().getHostUsers())
                || (shared != null
                        && dependsOnHost(shared.getAppArmorProfile(), shared.getSeccompProfile()))
                || containerContexts(pod)
                        .anyMatch(own ->
                                dependsOnHost(own.getAppArmorProfile(), own.getSeccompProfile()));
    }

    private static boolean dependsOnHost(
            @Nullable AppArmorProfile appArmor, @Nullable SeccompProfile seccomp) {
        return appArmor != null || (seccomp != null && "Localhost".equals(seccomp.getType()));
    }

    private static Stream<SecurityContext> containerContexts(Pod pod) {
        return PodContainer.all(pod).stream()
                .map(each -> each.spec().getSecurityContext())
                .filter(Objects::nonNull);
    }
}
