package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the fields of an object that have an effect in Kubernetes but none in Kaptan. They are
 * listed in {@code left-out.txt}, where a line that starts with {@code #!} gives the reason for
 * those below it.
 */
public final class IgnoredFields {
    /** The reasons, by schema definition and field. */
    private static final Map<String, Map<String, String>> REASONS = read();

    private IgnoredFields() {}

    private static Map<String, Map<String, String>> read() {
        var reasons = new HashMap<String, Map<String, String>>();
        try (var in =
                Objects.requireNonNull(IgnoredFields.class.getResourceAsStream("left-out.txt"))) {
            String reason = null;
            for (var line :
                    new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                var words = List.of(line.split(" "));
                if (line.startsWith("#")) {
                    reason = line.startsWith("#!") ? line.substring(2).strip() : null;
                } else if (reason != null) {
                    var fields =
                            reasons.computeIfAbsent(
                                    "io.k8s.api." + words.getFirst(), type -> new HashMap<>());
                    for (var field : words.subList(1, words.size())) {
                        fields.put(field, reason);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return reasons;
    }

    /** Returns a warning for each such field that an object sets outside its status. */
    public static List<String> warnings(Schema schema, JsonNode object) {
        var warnings = new ArrayList<String>();
        visit(Field.of(object), schema, warnings);
        return warnings;
    }

    private static void visit(Field value, @Nullable Schema schema, List<String> warnings) {
        if (schema == null) {
            return;
        }
        if (value.value().isArray()) {
            value.items().forEach(item -> visit(item, schema.items(), warnings));
            return;
        }
        var reasons = REASONS.getOrDefault(schema.definition(), Map.of());
        for (var property : value.value().properties()) {
            var name = property.getKey();
            var reason = reasons.get(name);
            if (reason != null && asksForSomething(value.get(name))) {
                warnings.add(value.get(name).warning("Kaptan ignores this field. " + reason));
            } else if (property.getValue().isContainer()
                    && !name.equals("status")
                    && !name.equals("metadata")) {
                visit(value.get(name), schema.property(name), warnings);
            }
        }
    }

    /** Charts often spell out defaults, such as {@code seLinuxOptions: {}}. */
    private static boolean asksForSomething(Field field) {
        return !field.isEmpty() && !field.is("false");
    }
}
