package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.URI;

/** Groups of the Kubernetes project need a word that its API review knows the definition. */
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

    /** A definition that had no approval may go on without. */
    static void check(ObjectNode definition, @Nullable ObjectNode old, SchemaFieldErrors faults) {
        String group = Json.text(definition, "spec", "group");
        ApprovalState state = state(definition);
        if (!isProtected(group) || old != null && state(old) == state) {
            return;
        }
        String needed = "protected groups must have approval annotation \"" + ANNOTATION + "\"";
        switch (state) {
            case GIVEN -> {}
            case MISSING -> faults.required(FIELD, needed + SEE);
            case INVALID ->
                    faults.invalid(
                            FIELD,
                            annotation(definition),
                            needed
                                    + " with either a URL or a reason starting with"
                                    + " \"unapproved\""
                                    + SEE);
        }
    }

    private static boolean isProtected(String group) {
        return ("." + group).endsWith(".k8s.io") || ("." + group).endsWith(".kubernetes.io");
    }

    private static String annotation(ObjectNode definition) {
        return Json.text(definition, "metadata", "annotations", ANNOTATION);
    }

    private static ApprovalState state(ObjectNode definition) {
        String text = annotation(definition);
        if (text.isEmpty()) {
            return ApprovalState.MISSING;
        }
        return text.startsWith("unapproved") || isUrl(text) ? ApprovalState.GIVEN : ApprovalState.INVALID;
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
