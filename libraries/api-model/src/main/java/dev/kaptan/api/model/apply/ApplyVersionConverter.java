package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * Converts an object between its served versions, because each field manager's paths refer to the
 * API version that it wrote.
 */
public interface ApplyVersionConverter {

    /** An object with the schema of its API version. */
    record TypedObject(ObjectNode object, Schema schema) {

        FieldSet fields() {
            return FieldSetExtractor.withDeclaredParents(
                    FieldSetExtractor.of(object, schema), schema);
        }

        FieldSet declared(FieldSet fields) {
            return FieldSetExtractor.withDeclaredParents(fields, schema);
        }

        TypedObject without(FieldSet fields) {
            return new TypedObject(FieldRemover.remove(object, fields, schema), schema);
        }
    }

    /**
     * Returns the object in the given version (unchanged if it already has that version), or null
     * if the kind has no such version.
     */
    @Nullable TypedObject convert(ObjectNode object, String apiVersion);
}
