package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.custom.CustomSchema;
import dev.kaptan.api.model.json.GoValues;
import dev.kaptan.api.model.schema.Canonical;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.TypeCheck;
import dev.kaptan.api.model.schema.UnknownFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Decoding of objects that have no type, only the schema of a CustomResourceDefinition: the
 * metadata is typed as everywhere.
 */
final class UntypedObject {

    private UntypedObject() {}

    /**
     * Drops unknown fields. Changes {@code tree}.
     *
     * @param metadata the schema of ObjectMeta
     * @return paths of the unknown fields, in alphabetical order
     * @throws dev.kaptan.api.model.schema.TypeMismatch where the metadata has wrong types
     * @throws dev.kaptan.api.model.json.MalformedException where a number is too large
     */
    static List<String> decode(ObjectNode tree, CustomSchema rules, @Nullable Schema metadata) {
        GoValues.limitNumbers(tree);
        var unknown = new ArrayList<String>();
        if (metadata != null && tree.get("metadata") instanceof ObjectNode typed) {
            TypeCheck.check(typed, metadata);
            UnknownFields.removeFrom(typed, metadata)
                    .forEach(path -> unknown.add("metadata." + path));
            Canonical.apply(typed, metadata);
        }
        unknown.addAll(rules.prune(tree));
        unknown.sort(null);
        return unknown;
    }
}
