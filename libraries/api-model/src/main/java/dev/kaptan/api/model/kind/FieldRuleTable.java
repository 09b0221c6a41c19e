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
 * Facts about fields, read off a file beside this class. Each line names a type and its fields; a
 * word behind a colon says more about a field.
 *
 * @param fields by the full name of the type, {@code io.k8s.api.core.v1.HostAlias}
 */
record FieldRuleTable(Map<String, List<FieldRule>> fields) {

    /**
     * A field of a type.
     *
     * @param word what the line says about it; empty where it says nothing
     */
    record FieldRule(String name, String word) {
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
        words.subList(1, words.size()).forEach(word -> found.add(FieldRule.read(word)));
        String type = words.getFirst();
        String owner = type.startsWith("meta.") ? "io.k8s.apimachinery.pkg.apis." : "io.k8s.api.";
        fields.put(owner + type, List.copyOf(found));
    }

    List<FieldRule> of(String type) {
        return fields.getOrDefault(type, List.of());
    }

    /** All fields, as {@code io.k8s.api.core.v1.HostAlias.ip}. */
    Set<String> names() {
        return fields.entrySet().stream()
                .flatMap(type -> type.getValue().stream().map(f -> type.getKey() + "." + f.name()))
                .collect(Collectors.toSet());
    }
}
