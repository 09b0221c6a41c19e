package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * A sandbox to be: the namespaces that the containers of a pod share.
 *
 * @param attempt 0 for the pod's first sandbox, one more for each that replaces it
 * @param hostname null for the engine's choice; must be null with {@code hostNetwork}
 * @param shareProcessNamespace containers see each other's processes
 * @param privileged some of its containers may be
 * @param cgroupParent null for the engine's choice
 * @param labels kept with the sandbox beside those of its identity
 * @param runtimeHandler what runs its containers, as a RuntimeClass names it; null for the engine's
 *     default
 */
public record SandboxSpec(
        PodIdentity pod,
        int attempt,
        @Nullable String hostname,
        boolean hostNetwork,
        boolean hostPid,
        boolean hostIpc,
        boolean shareProcessNamespace,
        boolean privileged,
        List<PortMapping> hostPorts,
        @Nullable String cgroupParent,
        Map<String, String> sysctls,
        Map<String, String> labels,
        @Nullable String runtimeHandler) {

    public SandboxSpec {
        requireNonNull(pod, "pod");
        ArgumentChecks.notNegative("attempt", attempt);
        hostPorts = List.copyOf(hostPorts);
        sysctls = Map.copyOf(sysctls);
        labels = Map.copyOf(labels);
        if (hostPid && shareProcessNamespace) {
            throw new IllegalArgumentException(
                    "hostPid and shareProcessNamespace exclude each other, pod " + pod);
        }
        if (hostNetwork && hostname != null) {
            throw new IllegalArgumentException(
                    "hostname must be absent with hostNetwork, is " + hostname);
        }
    }

    /** A sandbox that the engine's default runtime runs. */
    public SandboxSpec(
            PodIdentity pod,
            int attempt,
            @Nullable String hostname,
            boolean hostNetwork,
            boolean hostPid,
            boolean hostIpc,
            boolean shareProcessNamespace,
            boolean privileged,
            List<PortMapping> hostPorts,
            @Nullable String cgroupParent,
            Map<String, String> sysctls,
            Map<String, String> labels) {
        this(
                pod,
                attempt,
                hostname,
                hostNetwork,
                hostPid,
                hostIpc,
                shareProcessNamespace,
                privileged,
                hostPorts,
                cgroupParent,
                sysctls,
                labels,
                null);
    }

    /** The same, run by another runtime. */
    public SandboxSpec withRuntimeHandler(@Nullable String other) {
        return new SandboxSpec(
                pod,
                attempt,
                hostname,
                hostNetwork,
                hostPid,
                hostIpc,
                shareProcessNamespace,
                privileged,
                hostPorts,
                cgroupParent,
                sysctls,
                labels,
                other);
    }

    /** A sandbox with a network of its own and nothing special. */
    public static SandboxSpec plain(PodIdentity pod, int attempt) {
        return new SandboxSpec(
                pod, attempt, null, false, false, false, false, false, List.of(), null, Map.of(),
                Map.of());
    }
}
