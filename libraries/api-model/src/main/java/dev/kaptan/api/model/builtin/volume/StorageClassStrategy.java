package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.ImmutableFieldsStrategy;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.DeprecatedNodeLabels;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The strategy for StorageClasses. */
public final class StorageClassStrategy implements KindStrategy {
    private static final int MAX_PARAMETERS = 512;
    private static final int MAX_PARAMETER_BYTES = 256 * 1024;

    private static final KindStrategy IMMUTABLE_FIELDS =
            new ImmutableFieldsStrategy(
                    List.of("provisioner", "parameters", "reclaimPolicy", "volumeBindingMode"));

    @Override
    public List<Cause> validateCreate(ObjectNode storageClass) {
        var errors = new FieldErrors();
        validateParameters(new Field(storageClass, "", errors).get("parameters"));
        List<ObjectNode> topologies = Json.objectsAt(storageClass, "allowedTopologies");
        var seen = new HashSet<Map<String, Set<String>>>();
        seen.add(Map.of()); // upstream reports a term without expressions as a duplicate
        for (int i = 0; i < topologies.size(); i++) {
            String path = "allowedTopologies[" + i + "].matchLabelExpressions";
            if (!seen.add(values(topologies.get(i), path, errors))) {
                errors.duplicate(path, "");
            }
        }
        return errors.causes();
    }

    /** Returns a topology term's allowed values by label key, and reports duplicates. */
    private static Map<String, Set<String>> values(
            ObjectNode topology, String path, FieldErrors errors) {
        var byKey = new HashMap<String, Set<String>>();
        List<ObjectNode> expressions = Json.objectsAt(topology, "matchLabelExpressions");
        for (int i = 0; i < expressions.size(); i++) {
            String place = path + "[" + i + "]";
            var values = new HashSet<String>();
            JsonNode stated = expressions.get(i).path("values");
            for (int j = 0; j < stated.size(); j++) {
                String value = stated.get(j).asString("");
                if (!values.add(value)) {
                    errors.duplicate(place + ".values[" + j + "]", value);
                }
            }
            String key = expressions.get(i).path("key").asString("");
            if (byKey.put(key, values) != null) {
                errors.duplicate(place + ".key", key);
            }
        }
        return byKey;
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode storageClass, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(storageClass));
        errors.addAll(IMMUTABLE_FIELDS.validateUpdate(storageClass, old));
        return errors.causes();
    }

    static void validateParameters(Field parameters) {
        parameters.limitItems(MAX_PARAMETERS);
        parameters.invalidIf(parameters.keys().contains(""), "field can not be empty.");
        if (parameters.keys().stream()
                        .mapToLong(key -> key.length() + parameters.key(key).text().length())
                        .sum()
                > MAX_PARAMETER_BYTES) {
            parameters.errors().tooLong(parameters.path(), MAX_PARAMETER_BYTES);
        }
    }

    @Override
    public List<String> warnings(ObjectNode storageClass, @Nullable ObjectNode old) {
        return Field.of(storageClass).get("allowedTopologies").items().stream()
                .flatMap(term -> term.get("matchLabelExpressions").items().stream())
                .map(expression -> expression.get("key"))
                .flatMap(key -> DeprecatedNodeLabels.advice(key.text()).map(key::warning))
                .toList();
    }
}
