package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.schema.EmptyFields;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Describes an API kind, with much the same information as a CustomResourceDefinition.
 *
 * @param group empty for the core group
 * @param plural the resource name in URL paths; empty for kinds that are only used as bodies
 *     (DeleteOptions)
 * @param verbs the supported subset of {@code create delete deletecollection get list patch update
 *     watch}
 * @param storagePath the part of storage keys between {@code /registry/} and the namespace, for
 *     example {@code services/specs}; empty if the kind is not stored
 * @param returnsDeletedObject whether a delete returns the object instead of a Status
 * @param schema loaded on first use
 */
public record Kind(
        String group,
        String version,
        String kind,
        String plural,
        String singular,
        List<String> shortNames,
        List<String> categories,
        boolean namespaced,
        String listKind,
        List<String> verbs,
        String storagePath,
        boolean returnsDeletedObject,
        List<Subresource> subresources,
        List<PrinterColumn> columns,
        List<SelectableField> selectableFields,
        Schema schema,
        String definition,
        KindStrategy strategy) {

    public Kind {
        shortNames = List.copyOf(shortNames);
        categories = List.copyOf(categories);
        verbs = List.copyOf(verbs);
        subresources = List.copyOf(subresources);
        columns = List.copyOf(columns);
        selectableFields = List.copyOf(selectableFields);
    }

    /** Returns a copy with another strategy. */
    public Kind with(KindStrategy other) {
        return new Kind(
                group,
                version,
                kind,
                plural,
                singular,
                shortNames,
                categories,
                namespaced,
                listKind,
                verbs,
                storagePath,
                returnsDeletedObject,
                subresources,
                columns,
                selectableFields,
                schema,
                definition,
                other);
    }

    /** Returns the API version, such as {@code apps/v1}, or {@code v1} for the core group. */
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /**
     * Returns the group-qualified resource, such as {@code deployments.apps}, or {@code pods} for
     * the core group.
     */
    public String qualifiedResource() {
        return group.isEmpty() ? plural : plural + "." + group;
    }

    /**
     * Returns whether upstream decodes this kind into a Go type. Custom resources stay
     * unstructured.
     */
    public boolean isTyped() {
        return !schema.definition().isEmpty();
    }

    /**
     * Adds and drops empty fields as {@link EmptyFields} does. Custom resources stay as they are.
     */
    public void normalizeEmptyFields(ObjectNode object) {
        if (isTyped()) {
            EmptyFields.normalize(object, schema);
        }
    }

    public boolean supportsVerb(String verb) {
        return verbs.contains(verb);
    }

    public @Nullable Subresource subresource(String name) {
        return subresources.stream().filter(s -> s.name().equals(name)).findFirst().orElse(null);
    }

    public @Nullable SelectableField selectableField(String label) {
        return selectableFields.stream()
                .filter(field -> field.label().equals(label))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the object's {@code apiVersion} and {@code kind} match this kind. */
    public boolean describes(ObjectNode object) {
        return object.path("kind").asString("").equals(kind)
                && object.path("apiVersion").asString("").equals(apiVersion());
    }
}
