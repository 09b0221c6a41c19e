package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * The specification of a sandbox to create: the namespaces that a Pod's containers share.
 *
 * @param attempt 0 for the Pod's first sandbox, incremented for each replacement
 * @param hostname null for the engine's default; must be null with {@code hostNetwork}
 * @param shareProcessNamespace whether containers see each other's processes
 * @param privileged whether any of its containers may be privileged
 * @param cgroupParent the parent of the sandbox and its containers, in the form of the {@link
 *     CgroupDriver}; null for the engine's default
 * @param labels extra labels to store with the sandbox
 * @param runtimeHandler the handler from the RuntimeClass; null for the engine's default
 * @param userNamespace whether its users are mapped to unprivileged IDs of the host (KEP-127)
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
        @Nullable String runtimeHandler,
        boolean userNamespace) {

    public SandboxSpec {
        requireNonNull(pod, "pod");
        ArgumentChecks.notNegative("attempt", attempt);
        hostPorts = List.copyOf(hostPorts);
        sysctls = Map.copyOf(sysctls);
        labels = Map.copyOf(labels);
        if (hostPid && shareProcessNamespace) {
            throw new IllegalArgumentException(
                    "hostPid and shareProcessNamespace are mutually exclusive, pod " + pod);
        }
        if (hostNetwork && hostname != null) {
            throw new IllegalArgumentException(
                    "hostname must be absent with hostNetwork, is " + hostname);
        }
    }

    /** Returns a copy with another parent cgroup and other labels. */
    public SandboxSpec withCgroupParent(String parent, Map<String, String> otherLabels) {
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
                parent,
                sysctls,
                otherLabels,
                runtimeHandler,
                userNamespace);
    }

    /** Returns a default spec with its own network namespace. */
    public static SandboxSpec plain(PodIdentity pod, int attempt) {
        return new SandboxSpec(
                pod, attempt, null, false, false, false, false, false, List.of(), null, Map.of(),
                Map.of(), null, false);
    }
}
