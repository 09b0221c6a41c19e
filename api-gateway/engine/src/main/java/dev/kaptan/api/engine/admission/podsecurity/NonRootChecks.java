package dev.kaptan.api.engine.admission.podsecurity;

import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.containers;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.setters;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Pod Security checks that forbid running as root, unless the Pod has its own user namespace. */
final class NonRootChecks {

    /** The first minor version that exempts Pods with their own user namespace. */
    private static final int USER_NAMESPACE_EXEMPT_SINCE = 35;

    private static final String FIELD = "runAsNonRoot";
    private static final String REASON = "runAsNonRoot != true";

    private NonRootChecks() {}

    private static boolean isExemptByUserNamespace(PodSecurityView pod, int minor) {
        return minor >= USER_NAMESPACE_EXEMPT_SINCE && pod.usesUserNamespace();
    }

    static @Nullable PodSecurityViolation nonRoot(PodSecurityView pod, int minor) {
        if (isExemptByUserNamespace(pod, minor)) {
            return null;
        }
        String violators =
                setters(allowsRoot(pod.security()), pod.containersWith(NonRootChecks::allowsRoot));
        if (!violators.isEmpty()) {
            return new PodSecurityViolation(
                    REASON, violators + " must not set securityContext.runAsNonRoot=false");
        }
        List<String> silent = pod.containersWith(each -> !each.path(FIELD).isBoolean());
        return silent.isEmpty() || pod.security().path(FIELD).asBoolean(false)
                ? null
                : new PodSecurityViolation(
                        REASON,
                        "pod or %s must set securityContext.runAsNonRoot=true"
                                .formatted(containers(silent)));
    }

    private static boolean allowsRoot(JsonNode securityContext) {
        return !securityContext.path(FIELD).asBoolean(true);
    }

    static @Nullable PodSecurityViolation notUserZero(PodSecurityView pod, int minor) {
        return isExemptByUserNamespace(pod, minor)
                ? null
                : PodSecurityViolation.by(
                        "runAsUser=0",
                        setters(isRoot(pod.security()), pod.containersWith(NonRootChecks::isRoot)),
                        "must not set runAsUser=0");
    }

    private static boolean isRoot(JsonNode securityContext) {
        return securityContext.path("runAsUser").asLong(1) == 0;
    }
}
