package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.FieldValueCanonicalizer;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.UnknownFieldPruner;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Decodes custom resources, which have a CRD schema instead of a Go type. Their metadata is decoded
 * as ObjectMeta.
 */
final class CustomResourceDecoder {

    private CustomResourceDecoder() {}

    /**
     * Drops unknown fields from {@code tree} in place.
     *
     * @param metadata the schema of ObjectMeta
     * @return the paths of the unknown fields, in alphabetical order
     * @throws dev.kaptan.api.model.schema.TypeMismatchException if a metadata field has the wrong
     *     type
     * @throws dev.kaptan.api.model.json.MalformedBodyException if a number is too large
     */
    static List<String> decode(
            ObjectNode tree, CustomResourceSchema rules, @Nullable Schema metadata) {
        GoValueNormalizer.normalizeNumbers(tree);
        var unknown = new ArrayList<String>();
        if (metadata != null && tree.get("metadata") instanceof ObjectNode typed) {
            FieldTypeChecker.check(typed, metadata);
            UnknownFieldPruner.removeFrom(typed, metadata)
                    .forEach(path -> unknown.add("metadata." + path));
            FieldValueCanonicalizer.apply(typed, metadata);
        }
        unknown.addAll(rules.prune(tree));
        unknown.sort(null);
        return unknown;
    }
}
