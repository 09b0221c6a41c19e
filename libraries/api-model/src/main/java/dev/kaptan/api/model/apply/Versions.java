package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/** The versions that an object is served in; managers own fields in the version they used. */
public interface Versions {

    /** An object and the schema of its version. */
    record Versioned(ObjectNode object, Schema schema) {

        FieldSet fields() {
            return OwnedFields.withDeclaredParents(OwnedFields.of(object, schema), schema);
        }

        FieldSet declared(FieldSet fields) {
            return OwnedFields.withDeclaredParents(fields, schema);
        }

        Versioned without(FieldSet fields) {
            return new Versioned(Removal.of(object, fields, schema), schema);
        }
    }

    /** The object in another version, which is its own where it is the same; null if not served. */
    @Nullable Versioned convert(ObjectNode object, String apiVersion);

    /** A kind with one version. */
    static Versions only(String served, Schema schema) {
        return (object, apiVersion) ->
                apiVersion.equals(served) ? new Versioned(object, schema) : null;
    }
}
