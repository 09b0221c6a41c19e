package dev.kaptan.api.model.release;

import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.schema.Schema;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * The kinds and fields that one release lacks or disables, as {@code releases.yaml} declares them.
 * Types are identified by their OpenAPI definition names.
 */
public final class ReleaseApi {

    private static final JsonNode DECLARATIONS = declarations();
    private static final Map<KubernetesRelease, ReleaseApi> BY_RELEASE = new ConcurrentHashMap<>();

    private final Set<String> absentKinds = new HashSet<>();
    private final Map<String, Set<String>> absentFields = new HashMap<>();
    private final Map<String, Set<String>> omittedFields = new HashMap<>();
    private final Map<String, Map<String, FeatureGate>> disabledFields = new HashMap<>();

    private ReleaseApi(KubernetesRelease release, JsonNode declarations) {
        for (var entry : declarations.path("releases").properties()) {
            JsonNode changes = entry.getValue();
            if (release.isAtLeast(KubernetesRelease.parse(entry.getKey()))) {
                forEachField(changes.path("removed"), this::addAbsent);
                forEachField(
                        changes.path("omitempty"),
                        (type, field) ->
                                omittedFields
                                        .computeIfAbsent(type, absent -> new HashSet<>())
                                        .add(field));
            } else {
                forEachField(changes.path("added"), this::addAbsent);
                changes.path("kinds").forEach(kind -> absentKinds.add(definition(kind.asString())));
            }
        }
        for (var entry : declarations.path("gates").properties()) {
            FeatureGate gate = FeatureGate.valueOf(entry.getKey());
            if (!release.enables(gate)) {
                forEachField(
                        entry.getValue(),
                        (type, field) ->
                                disabledFields
                                        .computeIfAbsent(type, absent -> new HashMap<>())
                                        .put(field, gate));
            }
        }
    }

    public static ReleaseApi of(KubernetesRelease release) {
        return BY_RELEASE.computeIfAbsent(release, absent -> new ReleaseApi(release, DECLARATIONS));
    }

    public boolean servesKind(String definition) {
        return !absentKinds.contains(definition);
    }

    /**
     * Removes the fields that this release does not know from an OpenAPI definition, and the
     * defaults of its disabled fields.
     */
    public void restrict(String name, ObjectNode definition) {
        if (definition.get("properties") instanceof ObjectNode properties) {
            Set<String> absent = absentFields.getOrDefault(name, Set.of());
            properties.remove(absent);
            if (definition.get(Schema.ZERO_VALUES) instanceof ObjectNode zeroValues) {
                zeroValues.remove(absent);
                for (String field : omittedFields.getOrDefault(name, Set.of())) {
                    zeroValues.remove(field);
                    definition.withArrayProperty(Schema.OMITTED_WHEN_EMPTY).add(field);
                }
            }
            if (definition.get("required") instanceof ArrayNode required) {
                required.removeIf(field -> absent.contains(field.asString()));
            }
            for (String field : disabledFields(name).keySet()) {
                if (properties.get(field) instanceof ObjectNode property) {
                    property.remove("default");
                }
            }
        }
    }

    /** Returns the fields of a type whose gate is off. */
    Map<String, FeatureGate> disabledFields(String definition) {
        return disabledFields.getOrDefault(definition, Map.of());
    }

    private void addAbsent(String type, String field) {
        absentFields.computeIfAbsent(type, absent -> new HashSet<>()).add(field);
    }

    static void forEachField(JsonNode fieldsByType, BiConsumer<String, String> action) {
        for (var type : fieldsByType.properties()) {
            type.getValue()
                    .forEach(field -> action.accept(definition(type.getKey()), field.asString()));
        }
    }

    static String definition(String type) {
        return switch (type.substring(0, type.indexOf('.'))) {
            case "meta" -> "io.k8s.apimachinery.pkg.apis." + type;
            case "apiextensions" -> "io.k8s.apiextensions-apiserver.pkg.apis." + type;
            default -> "io.k8s.api." + type;
        };
    }

    static JsonNode declarations() {
        return resource("releases.yaml");
    }

    static JsonNode resource(String name) {
        try (InputStream in = ReleaseApi.class.getResourceAsStream(name)) {
            return Yaml.parse(Objects.requireNonNull(in).readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
