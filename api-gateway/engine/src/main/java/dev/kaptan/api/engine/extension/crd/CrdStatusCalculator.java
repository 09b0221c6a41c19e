package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.builtin.extension.CrdCondition;
import dev.kaptan.api.model.json.Json;
import static dev.kaptan.api.model.builtin.extension.CrdCondition.APPROVED;
import static dev.kaptan.api.model.builtin.extension.CrdCondition.ESTABLISHED;
import static dev.kaptan.api.model.builtin.extension.CrdCondition.NAMES_ACCEPTED;
import static dev.kaptan.api.model.builtin.extension.CrdCondition.NON_STRUCTURAL;


import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.Collection;

/** Computes the status that a definition should have. Pure; the argument is never changed. */
final class CrdStatusCalculator {

    private static final String APPROVAL = "api-approved.kubernetes.io";

    private CrdStatusCalculator() {}

    /**
     * The definition with its names decided. It is established in a second step, when its objects
     * are served.
     */
    static ObjectNode named(Crd definition, Collection<Crd> others, Instant now) {
        CrdCondition approval = approval(definition);
        if (isNamed(definition, approval)) {
            return definition.tree();
        }
        ObjectNode planned = definition.tree().deepCopy();
        var names = new CrdNameResolver(definition, others);
        Json.ensureObject(planned, "status").set("acceptedNames", names.acceptedNames());
        names.condition().putInto(planned, now);
        if (!definition.established()) {
            boolean accepted = names.condition().holds();
            new CrdCondition(
                            ESTABLISHED,
                            false,
                            accepted ? "Installing" : "NotAccepted",
                            accepted
                                    ? "the initial names have been accepted"
                                    : "not all names are accepted")
                    .putInto(planned, now);
        }
        if (approval != null) {
            approval.putInto(planned, now);
        }
        return planned;
    }

    private static boolean isNamed(Crd definition, @Nullable CrdCondition approval) {
        return definition.acceptedNames().equals(definition.spec().path("names"))
                && CrdCondition.isTrue(definition.tree(), NAMES_ACCEPTED)
                && (approval == null || approval.isIn(definition.tree()));
    }

    /**
     * The definition as it is once its objects are served, or found not to be servable; the same
     * tree where its status says so already.
     *
     * @param failure why it cannot be served; empty where it can
     */
    static ObjectNode served(Crd definition, String failure, Instant now) {
        CrdCondition wanted =
                failure.isEmpty()
                        ? new CrdCondition(
                                ESTABLISHED,
                                true,
                                "InitialNamesAccepted",
                                "the initial names have been accepted")
                        : new CrdCondition(NON_STRUCTURAL, true, "Violations", failure);
        boolean healed =
                failure.isEmpty() && CrdCondition.isTrue(definition.tree(), NON_STRUCTURAL);
        if (!definition.served() || (wanted.isIn(definition.tree()) && !healed)) {
            return definition.tree();
        }
        ObjectNode planned = definition.tree().deepCopy();
        if (healed) {
            CrdCondition.remove(planned, NON_STRUCTURAL);
        }
        wanted.putInto(planned, now);
        return planned;
    }

    /** Groups of the Kubernetes project need an approval (KEP-1111); null for all others. */
    private static @Nullable CrdCondition approval(Crd definition) {
        String group = definition.group();
        boolean isProtected =
                group.endsWith(".k8s.io")
                        || group.endsWith(".kubernetes.io")
                        || group.equals("k8s.io")
                        || group.equals("kubernetes.io");
        if (!isProtected) {
            return null;
        }
        String text = Json.text(definition.tree(), "metadata", "annotations", APPROVAL);
        if (text.isEmpty()) {
            return new CrdCondition(
                    APPROVED,
                    false,
                    "MissingAnnotation",
                    "protected groups must have approval annotation \""
                            + APPROVAL
                            + "\", see https://github.com/kubernetes/enhancements/pull/1111");
        }
        if (text.startsWith("unapproved")) {
            return new CrdCondition(
                    APPROVED, false, "UnapprovedAnnotation", "not approved: \"" + text + "\"");
        }
        return isUrl(text)
                ? new CrdCondition(
                        APPROVED, true, "ApprovedAnnotation", "approved in " + text)
                : new CrdCondition(
                        APPROVED,
                        false,
                        "InvalidAnnotation",
                        "protected groups must have approval annotation \""
                                + APPROVAL
                                + "\" with either a URL or a reason starting with \"unapproved\","
                                + " see https://github.com/kubernetes/enhancements/pull/1111");
    }

    private static boolean isUrl(String text) {
        try {
            URI uri = new URI(text);
            return uri.getScheme() != null && uri.getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
