package dev.kaptan.api.engine.admission.podsecurity;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** The Pod Security check that allows only safe sysctls, which affect no other Pod. */
final class SysctlCheck {

    /** The first minor version that allows each sysctl. */
    private static final Map<String, Integer> ALLOWED =
            Map.ofEntries(
                    Map.entry("kernel.shm_rmid_forced", 0),
                    Map.entry("net.ipv4.ip_local_port_range", 0),
                    Map.entry("net.ipv4.tcp_syncookies", 0),
                    Map.entry("net.ipv4.ping_group_range", 0),
                    Map.entry("net.ipv4.ip_unprivileged_port_start", 0),
                    Map.entry("net.ipv4.ip_local_reserved_ports", 27),
                    Map.entry("net.ipv4.tcp_keepalive_time", 29),
                    Map.entry("net.ipv4.tcp_fin_timeout", 29),
                    Map.entry("net.ipv4.tcp_keepalive_intvl", 29),
                    Map.entry("net.ipv4.tcp_keepalive_probes", 29),
                    Map.entry("net.ipv4.tcp_rmem", 32),
                    Map.entry("net.ipv4.tcp_wmem", 32));

    private SysctlCheck() {}

    static @Nullable PodSecurityViolation check(PodSecurityView pod, int minor) {
        List<String> forbidden =
                Json.objectsAt(pod.security(), "sysctls").stream()
                        .map(PodSecurityView::name)
                        .filter(name -> {
                            Integer since = ALLOWED.get(name);
                            return since == null || since > minor;
                        })
                        .toList();
        return forbidden.isEmpty()
                ? null
                : new PodSecurityViolation("forbidden sysctls", String.join(", ", forbidden));
    }
}
