package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.DeprecatedNodeLabels;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The strategy for StorageClasses. */
public final class StorageClassStrategy implements KindStrategy {
    private static final int MAX_PARAMETERS = 512;
    private static final int MAX_PARAMETER_BYTES = 256 * 1024;

    @Override
    public void validateCreate(Field storageClass) {
        validateParameters(storageClass.get("parameters"));
        var seen = new HashSet<Map<String, Set<String>>>();
        seen.add(Map.of()); // upstream reports a term without expressions as a duplicate
        for (Field topology : storageClass.get("allowedTopologies").items()) {
            Field expressions = topology.get("matchLabelExpressions");
            if (!seen.add(values(expressions))) {
                expressions.duplicate("\"\"", "");
            }
        }
    }

    /** Returns a topology term's allowed values by label key, and reports duplicates. */
    private static Map<String, Set<String>> values(Field expressions) {
        var byKey = new HashMap<String, Set<String>>();
        for (Field expression : expressions.items()) {
            var values = new HashSet<String>();
            expression.get("values").items().forEach(value -> value.requireNew(values));
            Field key = expression.get("key").or("");
            if (byKey.put(key.text(), values) != null) {
                key.duplicate();
            }
        }
        return byKey;
    }

    @Override
    public void validateUpdate(Field storageClass, Field old) {
        validateCreate(storageClass);
        Stream.of("parameters", "provisioner", "reclaimPolicy", "volumeBindingMode")
                .forEach(field -> storageClass.get(field).requireUnchanged(old.get(field)));
    }

    static void validateParameters(Field parameters) {
        parameters.limitItems(MAX_PARAMETERS);
        if (parameters.keys().contains("")) {
            parameters.invalid("", "field can not be empty.");
        }
        if (parameters.keys().stream()
                        .mapToLong(key -> key.length() + parameters.key(key).text().length())
                        .sum()
                > MAX_PARAMETER_BYTES) {
            parameters.tooLong(MAX_PARAMETER_BYTES);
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
