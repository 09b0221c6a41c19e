package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.builtin.extension.CrdStrategy;
import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.List;

/**
 * A read-only view of a CustomResourceDefinition.
 *
 * @param tree must not be modified
 */
record Crd(ObjectNode tree) {

    /** Orders oldest first, because the older CRD wins a name conflict. */
    static final Comparator<Crd> BY_AGE =
            Comparator.<Crd, String>comparing(
                            each -> Json.text(each.tree, "metadata", "creationTimestamp"))
                    .thenComparing(Crd::name);

    /** Parses a CRD, except for its schemas. Only such a CRD can be compiled into kinds. */
    static Crd parse(byte[] json) {
        return new Crd(CrdSchema.parseCrd(json));
    }

    String name() {
        return MetadataFields.name(tree);
    }

    String uid() {
        return MetadataFields.uid(tree);
    }

    String group() {
        return Json.text(tree, "spec", "group");
    }

    JsonNode spec() {
        return tree.path("spec");
    }

    /** Returns the names that the CRD is served under, which may lag behind the requested ones. */
    JsonNode acceptedNames() {
        return Json.at(tree, "status", "acceptedNames");
    }

    String plural() {
        return Json.text(tree, "status", "acceptedNames", "plural");
    }

    String kind() {
        return Json.text(tree, "status", "acceptedNames", "kind");
    }

    /** Returns the generation, which counts spec changes. */
    long generation() {
        return Json.at(tree, "metadata", "generation").asLong(0);
    }

    List<ObjectNode> versions() {
        return Json.objectsAt(tree, "spec", "versions");
    }

    boolean namespaced() {
        return Json.text(tree, "spec", "scope").equals("Namespaced");
    }

    private boolean has(String condition) {
        return JsonStatusCondition.isTrue(tree, condition);
    }

    boolean established() {
        return has(JsonStatusCondition.ESTABLISHED);
    }

    /** Returns whether the CRD's objects are served. */
    boolean served() {
        return has(JsonStatusCondition.NAMES_ACCEPTED) || established();
    }

    boolean terminating() {
        return has(JsonStatusCondition.TERMINATING);
    }

    /** Returns whether the CRD is waiting for its objects to be deleted. */
    boolean awaitsCleanup() {
        return MetadataFields.isDeleting(tree)
                && MetadataFields.finalizers(tree).contains(CrdStrategy.CLEANUP_FINALIZER);
    }
}
