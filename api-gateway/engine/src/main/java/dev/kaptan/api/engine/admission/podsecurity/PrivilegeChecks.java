package dev.kaptan.api.engine.admission.podsecurity;

import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.containers;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.quoted;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.setters;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Pod Security checks for privileged mode, privilege escalation and capabilities. */
final class PrivilegeChecks {

    private static final Set<String> DEFAULT_CAPABILITIES =
            Set.of(
                    "AUDIT_WRITE",
                    "CHOWN",
                    "DAC_OVERRIDE",
                    "FOWNER",
                    "FSETID",
                    "KILL",
                    "MKNOD",
                    "NET_BIND_SERVICE",
                    "SETFCAP",
                    "SETGID",
                    "SETPCAP",
                    "SETUID",
                    "SYS_CHROOT");

    private static final int WINDOWS_EXEMPT_SINCE = 25;

    private PrivilegeChecks() {}

    static @Nullable PodSecurityViolation privileged(PodSecurityView pod, int minor) {
        return PodSecurityViolation.by(
                "privileged",
                setters(
                        false,
                        pod.containersWith(each -> each.path("privileged").asBoolean(false))),
                "must not set securityContext.privileged=true");
    }

    static @Nullable PodSecurityViolation escalation(PodSecurityView pod, int minor) {
        return isExemptWindowsPod(pod, minor)
                ? null
                : PodSecurityViolation.by(
                        "allowPrivilegeEscalation != false",
                        setters(false, pod.containersWith(PrivilegeChecks::mayEscalate)),
                        "must set securityContext.allowPrivilegeEscalation=false");
    }

    /** Returns whether Linux-specific checks are skipped because the Pod runs on Windows. */
    static boolean isExemptWindowsPod(PodSecurityView pod, int minor) {
        return minor >= WINDOWS_EXEMPT_SINCE && pod.windows();
    }

    private static boolean mayEscalate(JsonNode securityContext) {
        return securityContext.path("allowPrivilegeEscalation").asBoolean(true);
    }

    static @Nullable PodSecurityViolation capabilities(PodSecurityView pod, int minor) {
        String added = added(pod, DEFAULT_CAPABILITIES);
        return added.isEmpty() ? null : new PodSecurityViolation("non-default capabilities", added);
    }

    static @Nullable PodSecurityViolation restrictedCapabilities(PodSecurityView pod, int minor) {
        if (isExemptWindowsPod(pod, minor)) {
            return null;
        }
        var details = new ArrayList<String>();
        List<String> keeping = pod.containersWith(each -> !listed(each, "drop").contains("ALL"));
        if (!keeping.isEmpty()) {
            details.add(
                    containers(keeping) + " must set securityContext.capabilities.drop=[\"ALL\"]");
        }
        String added = added(pod, Set.of("NET_BIND_SERVICE"));
        if (!added.isEmpty()) {
            details.add(added);
        }
        return details.isEmpty()
                ? null
                : new PodSecurityViolation("unrestricted capabilities", String.join("; ", details));
    }

    /**
     * Describes the containers that add capabilities beyond the allowed ones; empty if there are
     * none.
     */
    private static String added(PodSecurityView pod, Set<String> allowed) {
        var others = new TreeSet<String>();
        List<String> adding =
                pod.containersWith(each -> {
                    var added = new ArrayList<>(listed(each, "add"));
                    added.removeAll(allowed);
                    others.addAll(added);
                    return !added.isEmpty();
                });
        return adding.isEmpty()
                ? ""
                : "%s must not include %s in securityContext.capabilities.add"
                        .formatted(containers(adding), quoted(others));
    }

    private static List<String> listed(JsonNode securityContext, String list) {
        return Json.at(securityContext, "capabilities", list)
                .valueStream()
                .map(each -> each.asString(""))
                .toList();
    }
}
