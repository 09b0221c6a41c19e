package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.release.OpenApiKeywords;
import dev.kaptan.api.model.release.ReleaseApi;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.schema.SchemaReader;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

/** Upstream's OpenAPI type definitions, each loaded from the jar on first use. */
public final class OpenApiDefinitions {

    private record SchemaKey(KubernetesRelease release, String name) {}

    private static final ConcurrentHashMap<SchemaKey, Schema> SCHEMAS = new ConcurrentHashMap<>();

    /** Marks a property whose default upstream sets in code, and leaves out of its documents. */
    private static final String UNPUBLISHED_DEFAULT = "x-kaptan-unpublished-default";

    private OpenApiDefinitions() {}

    /** Returns the schema of a definition such as {@code io.k8s.api.core.v1.PodSpec}. */
    public static Schema schema(String name) {
        return schema(KubernetesRelease.DEFAULT, name);
    }

    private static Schema schema(KubernetesRelease release, String name) {
        return SCHEMAS.computeIfAbsent(
                new SchemaKey(release, name),
                missing -> reader(release).read(name, definition(release, name)));
    }

    /** Returns a reader that resolves references to the definitions of a release. */
    public static SchemaReader reader(KubernetesRelease release) {
        return new SchemaReader(name -> schema(release, name));
    }

    /** Returns an OpenAPI v2 definition, including its descriptions. The result is not cached. */
    public static ObjectNode openApi(KubernetesRelease release, String name) {
        ObjectNode definition = definition(release, name);
        definition.remove(List.of(Schema.OMITTED_WHEN_EMPTY, Schema.ZERO_VALUES));
        for (var each : definition.path("properties")) {
            if (each instanceof ObjectNode property
                    && property.remove(UNPUBLISHED_DEFAULT) != null) {
                property.remove("default");
            }
        }
        OpenApiKeywords.apply(name, definition);
        return definition;
    }

    /** Returns whether upstream has an OpenAPI definition with this name. */
    public static boolean has(String name) {
        return OpenApiDefinitions.class.getResource("index/definitions/" + name + ".json") != null;
    }

    private static ObjectNode definition(KubernetesRelease release, String name) {
        if (BetaSchemas.isBeta(name)) {
            return new BetaSchemas(name, stable -> definition(release, stable)).definition();
        }
        var definition = (ObjectNode) Json.parse(resource("definitions/" + name + ".json"));
        ReleaseApi.of(release).restrict(name, definition);
        return definition;
    }

    /**
     * Returns the fields of a protobuf message such as {@code k8s.io.api.core.v1.PodSpec}, by field
     * number.
     */
    public static ObjectNode message(String name) {
        return BetaSchemas.isBeta(name)
                ? new BetaSchemas(name, OpenApiDefinitions::message).message()
                : (ObjectNode) Json.parse(resource("messages/" + name + ".json"));
    }

    static byte[] resource(String path) {
        try (InputStream in = OpenApiDefinitions.class.getResourceAsStream("index/" + path)) {
            if (in == null) {
                throw new IllegalArgumentException("the index of kinds has no " + path);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + path + " of the index of kinds", e);
        }
    }
}
