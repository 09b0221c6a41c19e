package dev.kaptan.agent.container;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Sysctl;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/**
 * The kernel parameters that Pods may set on a node: the safe ones of Kubernetes 1.36, and those
 * that the node's owner allows.
 *
 * @param unsafe names, or beginnings of names with {@code *} at their end
 * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/">sysctls</a>
 */
public record SysctlAllowlist(List<String> unsafe) {

    /** The reason of refused Pods. */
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

    /** What a process's IPC and network namespaces have for themselves. */
    private static final List<String> OF_IPC =
            List.of("kernel.shm", "kernel.msg", "kernel.sem", "fs.mqueue.");

    private static final String OF_NETWORK = "net.";

    public SysctlAllowlist {
        unsafe = unsafe.stream().map(SysctlAllowlist::dotted).toList();
    }

    /** Whether each Pod has its own value of every parameter that a pattern allows. */
    public static boolean isNamespaced(String pattern) {
        String name = dotted(pattern);
        return name.startsWith(OF_NETWORK) || isOfIpc(name);
    }

    private static boolean isOfIpc(String name) {
        return OF_IPC.stream().anyMatch(name::startsWith);
    }

    /** Why a Pod must not run here, in the kubelet's words; null where it may. */
    public @Nullable String refusal(Pod pod) {
        var context = pod.getSpec().getSecurityContext();
        if (context == null) {
            return null;
        }
        for (Sysctl sysctl : context.getSysctls()) {
            String refusal = refusal(dotted(sysctl.getName()), pod);
            if (refusal != null) {
                return "forbidden sysctl: \"" + sysctl.getName() + "\" " + refusal;
            }
        }
        return null;
    }

    private @Nullable String refusal(String name, Pod pod) {
        if (!SAFE.contains(name) && unsafe.stream().noneMatch(pattern -> fits(pattern, name))) {
            return "not allowlisted";
        }
        if (name.startsWith(OF_NETWORK) && PodAccessors.hostNetwork(pod)) {
            return "not allowed with host net enabled";
        }
        return isOfIpc(name) && Boolean.TRUE.equals(pod.getSpec().getHostIPC())
                ? "not allowed with host ipc enabled"
                : null;
    }

    private static boolean fits(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }

    /** A name with dots between its parts; with slashes between them, parts may contain dots. */
    static String dotted(String name) {
        int dot = name.indexOf('.');
        int slash = name.indexOf('/');
        if (slash < 0 || dot >= 0 && dot < slash) {
            return name;
        }
        var swapped = new StringBuilder();
        name.chars().forEach(c -> swapped.append(c == '.' ? '/' : c == '/' ? '.' : (char) c));
        return swapped.toString();
    }
}
