package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/** The versions that an object is served in; managers own fields in the version they used. */
public interface ApplyVersionConverter {

    /** An object and the schema of its version. */
    record TypedObject(ObjectNode object, Schema schema) {

        FieldSet fields() {
            return FieldSetExtractor.withDeclaredParents(FieldSetExtractor.of(object, schema), schema);
        }

        FieldSet declared(FieldSet fields) {
            return FieldSetExtractor.withDeclaredParents(fields, schema);
        }

        TypedObject without(FieldSet fields) {
            return new TypedObject(FieldRemover.of(object, fields, schema), schema);
        }
    }

    /** The object in another version, which is its own where it is the same; null if not served. */
    @Nullable TypedObject convert(ObjectNode object, String apiVersion);

    /** A kind with one version. */
    static ApplyVersionConverter only(String served, Schema schema) {
        return (object, apiVersion) ->
                apiVersion.equals(served) ? new TypedObject(object, schema) : null;
    }
}
