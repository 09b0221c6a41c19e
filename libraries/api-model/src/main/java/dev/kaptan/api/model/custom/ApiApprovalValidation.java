package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.URI;

/**
 * Requires the {@code api-approved.kubernetes.io} annotation on CRDs in the Kubernetes project's
 * own API groups.
 */
final class ApiApprovalValidation {

    private static final String ANNOTATION = "api-approved.kubernetes.io";
    private static final String FIELD = "metadata.annotations[" + ANNOTATION + "]";
    private static final String SEE = ", see https://github.com/kubernetes/enhancements/pull/1111";

    private ApiApprovalValidation() {}

    private enum ApprovalState {
        MISSING,
        GIVEN,
        INVALID
    }

    /**
     * Validates the approval annotation. As upstream, an update may keep a missing or invalid one.
     */
    static void validate(ObjectNode crd, @Nullable ObjectNode old, FieldErrors fieldErrors) {
        String group = Json.text(crd, "spec", "group");
        ApprovalState state = state(crd);
        if (!isProtected(group) || old != null && state(old) == state) {
            return;
        }
        String needed = "protected groups must have approval annotation \"" + ANNOTATION + "\"";
        switch (state) {
            case GIVEN -> {}
            case MISSING -> fieldErrors.required(FIELD, needed + SEE);
            case INVALID ->
                    fieldErrors.invalid(
                            FIELD,
                            annotation(crd),
                            needed
                                    + " with either a URL or a reason starting with"
                                    + " \"unapproved\""
                                    + SEE);
        }
    }

    private static boolean isProtected(String group) {
        return ("." + group).endsWith(".k8s.io") || ("." + group).endsWith(".kubernetes.io");
    }

    private static String annotation(ObjectNode crd) {
        return Json.text(crd, "metadata", "annotations", ANNOTATION);
    }

    private static ApprovalState state(ObjectNode crd) {
        String text = annotation(crd);
        if (text.isEmpty()) {
            return ApprovalState.MISSING;
        }
        return text.startsWith("unapproved") || isUrl(text)
                ? ApprovalState.GIVEN
                : ApprovalState.INVALID;
    }

    private static boolean isUrl(String text) {
        try {
            URI uri = URI.create(text);
            return uri.getScheme() != null && uri.getHost() != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
