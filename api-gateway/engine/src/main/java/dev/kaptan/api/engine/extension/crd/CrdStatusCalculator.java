package dev.kaptan.api.engine.extension.crd;

import static dev.kaptan.api.model.builtin.extension.JsonStatusCondition.APPROVED;
import static dev.kaptan.api.model.builtin.extension.JsonStatusCondition.ESTABLISHED;
import static dev.kaptan.api.model.builtin.extension.JsonStatusCondition.NAMES_ACCEPTED;
import static dev.kaptan.api.model.builtin.extension.JsonStatusCondition.NON_STRUCTURAL;

import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.api.model.custom.ApiApprovalValidation;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.Collection;

/** Computes the desired status of a CRD. Has no side effects and never modifies its argument. */
final class CrdStatusCalculator {

    private static final String APPROVAL = "api-approved.kubernetes.io";

    private CrdStatusCalculator() {}

    /**
     * Returns the CRD with its accepted names and related conditions. {@link #withServingCondition}
     * marks it Established later, once its objects are served.
     */
    static ObjectNode withAcceptedNames(Crd crd, Collection<Crd> others, Instant now) {
        JsonStatusCondition approval = approval(crd);
        if (hasAcceptedNames(crd, approval)) {
            return crd.tree();
        }
        ObjectNode planned = crd.tree().deepCopy();
        var names = new CrdNameResolver(crd, others);
        Json.ensureObject(planned, "status").set("acceptedNames", names.acceptedNames());
        names.condition().setOn(planned, now);
        if (!crd.established()) {
            boolean accepted = names.condition().active();
            new JsonStatusCondition(
                            ESTABLISHED,
                            false,
                            accepted ? "Installing" : "NotAccepted",
                            accepted
                                    ? "the initial names have been accepted"
                                    : "not all names are accepted")
                    .setOn(planned, now);
        }
        if (approval != null) {
            approval.setOn(planned, now);
        }
        return planned;
    }

    private static boolean hasAcceptedNames(Crd crd, @Nullable JsonStatusCondition approval) {
        return crd.acceptedNames().equals(crd.spec().path("names"))
                && JsonStatusCondition.isTrue(crd.tree(), NAMES_ACCEPTED)
                && (approval == null || approval.isPresentIn(crd.tree()));
    }

    /**
     * Returns the CRD with the Established condition, or with NonStructuralSchema if it cannot be
     * served. Returns the same instance if nothing changes.
     *
     * @param failure why the CRD cannot be served; empty if it can
     */
    static ObjectNode withServingCondition(Crd crd, String failure, Instant now) {
        JsonStatusCondition desired =
                failure.isEmpty()
                        ? new JsonStatusCondition(
                                ESTABLISHED,
                                true,
                                "InitialNamesAccepted",
                                "the initial names have been accepted")
                        : new JsonStatusCondition(NON_STRUCTURAL, true, "Violations", failure);
        boolean healed =
                failure.isEmpty() && JsonStatusCondition.isTrue(crd.tree(), NON_STRUCTURAL);
        if (!crd.served() || (desired.isPresentIn(crd.tree()) && !healed)) {
            return crd.tree();
        }
        ObjectNode planned = crd.tree().deepCopy();
        if (healed) {
            JsonStatusCondition.remove(planned, NON_STRUCTURAL);
        }
        desired.setOn(planned, now);
        return planned;
    }

    /**
     * Returns the approval condition for Kubernetes project groups (KEP-1111), or null for other
     * groups.
     */
    private static @Nullable JsonStatusCondition approval(Crd crd) {
        String group = crd.group();
        boolean isProtected =
                group.endsWith(".k8s.io")
                        || group.endsWith(".kubernetes.io")
                        || group.equals("k8s.io")
                        || group.equals("kubernetes.io");
        if (!isProtected) {
            return null;
        }
        String text = Json.text(crd.tree(), "metadata", "annotations", APPROVAL);
        if (text.isEmpty()) {
            return new JsonStatusCondition(
                    APPROVED,
                    false,
                    "MissingAnnotation",
                    "protected groups must have approval annotation \""
                            + APPROVAL
                            + "\", see https://github.com/kubernetes/enhancements/pull/1111");
        }
        if (text.startsWith("unapproved")) {
            return new JsonStatusCondition(
                    APPROVED, false, "UnapprovedAnnotation", "not approved: \"" + text + "\"");
        }
        return ApiApprovalValidation.isUrl(text)
                ? new JsonStatusCondition(
                        APPROVED, true, "ApprovedAnnotation", "approved in " + text)
                : new JsonStatusCondition(
                        APPROVED,
                        false,
                        "InvalidAnnotation",
                        "protected groups must have approval annotation \""
                                + APPROVAL
                                + "\" with either a URL or a reason starting with \"unapproved\","
                                + " see https://github.com/kubernetes/enhancements/pull/1111");
    }
}
