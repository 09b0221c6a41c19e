package dev.kaptan.api.engine.admission.podsecurity;

import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.containers;
import static dev.kaptan.api.engine.admission.podsecurity.ViolationMessages.setters;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Processes must not be root, unless their Pod has users of its own. */
final class NonRootChecks {

    /** The first version that lets Pods with users of their own do as they like. */
    private static final int OWN_USERS_EXCEPTED = 35;

    private static final String FIELD = "runAsNonRoot";
    private static final String REASON = "runAsNonRoot != true";

    private NonRootChecks() {}

    private static boolean rootDoesNotMatter(PodSecurityView pod, int minor) {
        return minor >= OWN_USERS_EXCEPTED && pod.hasOwnUsers();
    }

    static @Nullable PodSecurityViolation nonRoot(PodSecurityView pod, int minor) {
        if (rootDoesNotMatter(pod, minor)) {
            return null;
        }
        String culprits =
                setters(allowsRoot(pod.security()), pod.containersWith(NonRootChecks::allowsRoot));
        if (!culprits.isEmpty()) {
            return new PodSecurityViolation(
                    REASON, culprits + " must not set securityContext.runAsNonRoot=false");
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
        return rootDoesNotMatter(pod, minor)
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
