package dev.kaptan.client.placement;

import io.fabric8.kubernetes.api.model.PodSpec;

import java.util.Set;
import java.util.stream.Stream;

/**
 * The features that Nodes list in {@code status.declaredFeatures} and that Pods need (KEP-5328).
 */
public final class DeclaredFeatures {

    public static final String RESTART_ALL_CONTAINERS = "RestartAllContainersOnContainerExits";

    private DeclaredFeatures() {}

    /** Returns the features that a Node must declare to run a Pod. */
    public static Set<String> requiredBy(PodSpec spec) {
        boolean restartsAll =
                Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                        .flatMap(container -> container.getRestartPolicyRules().stream())
                        .anyMatch(rule -> "RestartAllContainers".equals(rule.getAction()));
        return restartsAll ? Set.of(RESTART_ALL_CONTAINERS) : Set.of();
    }
}
