package dev.kaptan.api.model.generator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Upstream's descriptions of OpenAPI {@code $ref} fields. The Kubernetes Java model lacks them, so
 * they are read from {@code references.json} in the declarations directory. They come from the
 * OpenAPI document of Kubernetes v1.36, which is under the Apache License 2.0.
 */
public final class ReferenceFieldDescriptions {

    private static final String FILE = "references.json";

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private final Map<String, String> byField = new HashMap<>();

    private ReferenceFieldDescriptions() {}

    /**
     * Reads the descriptions from a declarations directory. The result is empty if the file does
     * not exist.
     */
    static ReferenceFieldDescriptions read(Path declarations) {
        var texts = new ReferenceFieldDescriptions();
        Path file = declarations.resolve(FILE);
        if (Files.exists(file)) {
            for (var text : parse(file).properties()) {
                text.getValue()
                        .forEach(field -> texts.byField.put(field.asString(), text.getKey()));
            }
        }
        return texts;
    }

    /** Returns the description of a definition's field, or the fallback if upstream has none. */
    String of(String definition, String field, String fallback) {
        return byField.getOrDefault(definition + "." + field, fallback);
    }

    /**
     * Regenerates {@code references.json} for another Kubernetes version.
     *
     * @param args the declarations directory, and the output of {@code kubectl get --raw
     *     /openapi/v2} on upstream's API server
     */
    public static void main(String... args) throws IOException {
        Path declarations = Path.of(args[0]);
        Set<String> known =
                new OpenApiDefinitionCompiler(KindDeclarations.read(declarations))
                        .compile()
                        .keySet();
        Map<String, List<String>> fields = new TreeMap<>();
        for (var definition : parse(Path.of(args[1])).path("definitions").properties()) {
            if (known.contains(definition.getKey())) {
                for (var field : definition.getValue().path("properties").properties()) {
                    JsonNode text = field.getValue().path("description");
                    if (field.getValue().has("$ref") && text.isString()) {
                        fields.computeIfAbsent(text.asString(), missing -> new ArrayList<>())
                                .add(definition.getKey() + "." + field.getKey());
                    }
                }
            }
        }
        Files.writeString(declarations.resolve(FILE), JSON.writeValueAsString(fields) + "\n");
    }

    private static JsonNode parse(Path file) {
        try {
            return JSON.readTree(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
