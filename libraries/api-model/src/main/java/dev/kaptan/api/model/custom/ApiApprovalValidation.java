package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.net.GoUrl;

import org.jspecify.annotations.Nullable;

/**
 * Requires the {@code api-approved.kubernetes.io} annotation on CRDs in the Kubernetes project's
 * own API groups.
 */
public final class ApiApprovalValidation {

    private static final String ANNOTATION = "api-approved.kubernetes.io";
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
    static void validate(Field crd, @Nullable Field old) {
        ApprovalState state = state(crd);
        if (!isProtected(crd.get("spec", "group").text()) || old != null && state(old) == state) {
            return;
        }
        String needed = "protected groups must have approval annotation \"" + ANNOTATION + "\"";
        switch (state) {
            case GIVEN -> {}
            case MISSING -> annotation(crd).required(needed + SEE);
            case INVALID ->
                    annotation(crd)
                            .invalid(
                                    needed
                                            + " with either a URL or a reason starting with"
                                            + " \"unapproved\""
                                            + SEE);
        }
    }

    private static Field annotation(Field crd) {
        return crd.get("metadata", "annotations").key(ANNOTATION);
    }

    private static boolean isProtected(String group) {
        return ("." + group).endsWith(".k8s.io") || ("." + group).endsWith(".kubernetes.io");
    }

    private static ApprovalState state(Field crd) {
        String text = annotation(crd).text();
        if (text.isEmpty()) {
            return ApprovalState.MISSING;
        }
        return text.startsWith("unapproved") || isUrl(text)
                ? ApprovalState.GIVEN
                : ApprovalState.INVALID;
    }

    /** Returns whether an annotation links to an approval. */
    public static boolean isUrl(String text) {
        GoUrl url = GoUrl.parseRequestUriOrNull(text);
        return url != null && !url.host().isEmpty();
    }
}
