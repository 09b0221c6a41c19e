package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.Set;

/**
 * Identifies an object in any version of its API.
 *
 * @param namespace empty for a cluster-scoped object
 */
public record ObjectRef(String group, String kind, String namespace, String name)
        implements Comparable<ObjectRef> {

    public static final String CRD = "CustomResourceDefinition";

    private static final Set<String> BUILT_IN_GROUPS = Set.copyOf(BuiltInKinds.kinds().groups());

    private static final Comparator<ObjectRef> ORDER =
            Comparator.comparing(ObjectRef::kind)
                    .thenComparing(ObjectRef::namespace)
                    .thenComparing(ObjectRef::name)
                    .thenComparing(ObjectRef::group);

    public static ObjectRef of(JsonNode object) {
        return new ObjectRef(
                groupOf(Json.text(object, "apiVersion")),
                Json.text(object, "kind"),
                Json.text(object, "metadata", "namespace"),
                Json.text(object, "metadata", "name"));
    }

    /** Returns the group of an {@code apiVersion}; empty for the core group. */
    public static String groupOf(String apiVersion) {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /** Returns the reference to an object of the core group in the same namespace. */
    public ObjectRef sibling(String otherKind, String otherName) {
        return new ObjectRef("", otherKind, namespace, otherName);
    }

    /** Returns whether this is of a built-in kind. A custom resource may have the same name. */
    public boolean is(String builtInKind) {
        return kind.equals(builtInKind) && !isCustom();
    }

    /** Returns whether a CRD defines the kind. */
    public boolean isCustom() {
        return group.contains(".") && !BUILT_IN_GROUPS.contains(group);
    }

    @Override
    public int compareTo(ObjectRef other) {
        return ORDER.compare(this, other);
    }

    /** Returns {@code Kind/name}. */
    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
