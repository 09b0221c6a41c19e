package dev.kaptan.api.engine.admission.podsecurity;

import java.util.Set;

/**
 * Upstream's {@code PodSecurityConfiguration}.
 *
 * @param defaults the levels for Namespaces without labels
 * @param exemptNamespaces namespaces whose Pods are not checked
 * @param exemptUsers users who may create any Pod
 * @param exemptRuntimeClasses RuntimeClasses whose Pods are not checked
 */
public record PodSecurityConfig(
        NamespacePolicy defaults,
        Set<String> exemptNamespaces,
        Set<String> exemptUsers,
        Set<String> exemptRuntimeClasses) {

    /** Upstream's defaults, which allow everything unless a Namespace sets a stricter level. */
    public static final PodSecurityConfig PRIVILEGED =
            new PodSecurityConfig(
                    NamespacePolicy.of(LevelVersion.latest(PodSecurityLevel.PRIVILEGED)),
                    Set.of(),
                    Set.of(),
                    Set.of());

    public PodSecurityConfig {
        exemptNamespaces = Set.copyOf(exemptNamespaces);
        exemptUsers = Set.copyOf(exemptUsers);
        exemptRuntimeClasses = Set.copyOf(exemptRuntimeClasses);
    }
}
