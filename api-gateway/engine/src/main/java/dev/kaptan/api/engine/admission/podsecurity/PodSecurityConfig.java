package dev.kaptan.api.engine.admission.podsecurity;

import java.util.Set;

/**
 * Upstream's {@code PodSecurityConfiguration}.
 *
 * @param defaults for Namespaces without labels
 * @param exemptNamespaces whose Pods are not checked
 * @param exemptUsers who may create any Pod
 * @param exemptRuntimeClasses whose Pods are not checked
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
