package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.schema.Canonicalizer;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.UnknownFieldPruner;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Decoding of objects that have no type, only the schema of a CustomResourceDefinition: the
 * metadata is typed as everywhere.
 */
final class CustomResourceDecoder {

    private CustomResourceDecoder() {}

    /**
     * Drops unknown fields. Changes {@code tree}.
     * @param metadata the schema of ObjectMeta
     * @return paths of the unknown fields, in alphabetical order
     * @throws dev.kaptan.api.model.schema.TypeMismatchException where the metadata has wrong types
     * @throws dev.kaptan.api.model.json.MalformedBodyException where a number is too large
     */
    static List<String> decode(ObjectNode tree, CustomResourceSchema rules, @Nullable Schema metadata) {
        GoValueNormalizer.limitNumbers(tree);
        var unknown = new ArrayList<String>();
        if (metadata != null && tree.get("metadata") instanceof ObjectNode typed) {
            FieldTypeChecker.check(typed, metadata);
            UnknownFieldPruner.removeFrom(typed, metadata)
                    .forEach(path -> unknown.add("metadata." + path));
            Canonicalizer.apply(typed, metadata);
        }
        unknown.addAll(rules.prune(tree));
        unknown.sort(null);
        return unknown;
    }
}
