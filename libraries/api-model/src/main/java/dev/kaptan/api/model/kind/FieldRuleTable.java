package dev.kaptan.api.model.kind;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Per-field validation rules, loaded from a class path resource. Each line lists a type and its
 * fields, each with an optional qualifier after a colon.
 *
 * @param fields the rules by full type name, such as {@code io.k8s.api.core.v1.HostAlias}
 */
record FieldRuleTable(Map<String, List<FieldRule>> fields) {

    /**
     * The rule for one field, written as {@code name} or {@code name:qualifier}.
     *
     * @param qualifier the rule's argument, such as a format; empty if there is none
     */
    record FieldRule(String name, String qualifier) {
        private static FieldRule read(String text) {
            int colon = text.indexOf(':');
            return colon < 0
                    ? new FieldRule(text, "")
                    : new FieldRule(text.substring(0, colon), text.substring(colon + 1));
        }
    }

    static FieldRuleTable read(String file) {
        try (InputStream in = FieldRuleTable.class.getResourceAsStream(file)) {
            byte[] text = Objects.requireNonNull(in, file).readAllBytes();
            var fields = new HashMap<String, List<FieldRule>>();
            new String(text, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> read(line, fields));
            return new FieldRuleTable(Map.copyOf(fields));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void read(String line, Map<String, List<FieldRule>> fields) {
        List<String> words = List.of(line.split(" "));
        var found = new ArrayList<FieldRule>();
        words.subList(1, words.size()).forEach(qualifier -> found.add(FieldRule.read(qualifier)));
        String type = words.getFirst();
        String owner = type.startsWith("meta.") ? "io.k8s.apimachinery.pkg.apis." : "io.k8s.api.";
        fields.put(owner + type, List.copyOf(found));
    }

    List<FieldRule> of(String type) {
        return fields.getOrDefault(type, List.of());
    }

    /** Returns all field names, such as {@code io.k8s.api.core.v1.HostAlias.ip}. */
    Set<String> names() {
        return fields.entrySet().stream()
                .flatMap(type -> type.getValue().stream().map(f -> type.getKey() + "." + f.name()))
                .collect(Collectors.toSet());
    }
}
