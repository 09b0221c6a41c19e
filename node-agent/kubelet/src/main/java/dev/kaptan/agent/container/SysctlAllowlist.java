package dev.kaptan.agent.container;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.helpers.SysctlNames;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Sysctl;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * The sysctls that Pods may set on a node: the safe set of Kubernetes 1.36, plus those that the
 * node's administrator allows.
 *
 * @param unsafe names, or prefixes that end in {@code *}
 * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/">sysctls</a>
 */
public record SysctlAllowlist(List<String> unsafe) {

    /** The status reason of rejected Pods. */
    public static final String REASON = "SysctlForbidden";

    private static final Set<String> SAFE =
            Set.of(
                    "kernel.shm_rmid_forced",
                    "net.ipv4.ip_local_port_range",
                    "net.ipv4.ip_local_reserved_ports",
                    "net.ipv4.ip_unprivileged_port_start",
                    "net.ipv4.ping_group_range",
                    "net.ipv4.tcp_fin_timeout",
                    "net.ipv4.tcp_keepalive_intvl",
                    "net.ipv4.tcp_keepalive_probes",
                    "net.ipv4.tcp_keepalive_time",
                    "net.ipv4.tcp_rmem",
                    "net.ipv4.tcp_syncookies",
                    "net.ipv4.tcp_wmem");

    /** Prefixes of the sysctls that belong to the IPC and network namespaces. */
    private static final List<String> IPC_PREFIXES =
            List.of("kernel.shm", "kernel.msg", "kernel.sem", "fs.mqueue.");

    private static final String NETWORK_PREFIX = "net.";

    public SysctlAllowlist {
        unsafe = unsafe.stream().map(SysctlNames::normalize).toList();
    }

    /** Returns whether every sysctl that the pattern matches is namespaced per Pod. */
    public static boolean isNamespaced(String pattern) {
        String name = SysctlNames.normalize(pattern);
        return name.startsWith(NETWORK_PREFIX) || isIpcSysctl(name);
    }

    private static boolean isIpcSysctl(String name) {
        return IPC_PREFIXES.stream().anyMatch(name::startsWith);
    }

    /** Returns the kubelet's rejection message, or null if the Pod may run. */
    public @Nullable String rejectionMessage(Pod pod) {
        var context = pod.getSpec().getSecurityContext();
        if (context == null) {
            return null;
        }
        for (Sysctl sysctl : context.getSysctls()) {
            String rejection = rejectionMessage(SysctlNames.normalize(sysctl.getName()), pod);
            if (rejection != null) {
                return "forbidden sysctl: \"" + sysctl.getName() + "\" " + rejection;
            }
        }
        return null;
    }

    private @Nullable String rejectionMessage(String name, Pod pod) {
        if (!SAFE.contains(name) && unsafe.stream().noneMatch(pattern -> matches(pattern, name))) {
            return "not allowlisted";
        }
        if (name.startsWith(NETWORK_PREFIX) && PodAccessors.usesHostNetwork(pod)) {
            return "not allowed with host net enabled";
        }
        return isIpcSysctl(name) && Boolean.TRUE.equals(pod.getSpec().getHostIPC())
                ? "not allowed with host ipc enabled"
                : null;
    }

    private static boolean matches(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }
}
