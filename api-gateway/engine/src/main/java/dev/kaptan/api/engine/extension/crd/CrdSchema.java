package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.PartialJson;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The {@code openAPIV3Schema} of a CRD version, and what is compiled from it. All CRDs and API
 * servers of a JVM share one instance for the same JSON, for as long as one of them refers to it.
 * Thread-safe.
 */
public final class CrdSchema {

    private static final List<String> PATH =
            List.of("spec", "versions", "schema", "openAPIV3Schema");
    private static final Map<CrdSchema, WeakReference<CrdSchema>> IN_USE = new WeakHashMap<>();

    private static final CrdSchema SCHEMALESS =
            new CrdSchema(
                    Json.bytes(
                            Json.object()
                                    .put("type", "object")
                                    .put("x-kubernetes-preserve-unknown-fields", true)));

    private final byte[] json;
    private final int hash;
    private final Map<ValidationRuleCompiler, CustomResourceSchema> compiled = new HashMap<>();
    private @Nullable Schema applySchema;

    private CrdSchema(byte[] json) {
        this.json = json;
        this.hash = Arrays.hashCode(json);
    }

    /**
     * Parses a CRD. In place of each schema, the tree has a node that refers to the shared
     * instance, so it cannot be serialized.
     */
    public static ObjectNode parseCrd(byte[] crd) {
        return PartialJson.except(
                crd,
                PATH,
                (from, to) ->
                        new POJONode(shared(new CrdSchema(Arrays.copyOfRange(crd, from, to)))));
    }

    private static synchronized CrdSchema shared(CrdSchema schema) {
        var reference = IN_USE.get(schema);
        CrdSchema known = reference == null ? null : reference.get();
        if (known != null) {
            return known;
        }
        IN_USE.put(schema, new WeakReference<>(schema));
        return schema;
    }

    /** Returns the schema of a version in the result of {@link #parseCrd}. */
    static CrdSchema of(ObjectNode version) {
        return Json.at(version, "schema", "openAPIV3Schema") instanceof POJONode node
                ? (CrdSchema) node.getPojo()
                : SCHEMALESS;
    }

    /** Returns the JSON, which must not be modified. */
    byte[] json() {
        return json;
    }

    synchronized CustomResourceSchema compile(ValidationRuleCompiler rules) {
        return compiled.computeIfAbsent(
                rules, absent -> CustomResourceSchema.of(Json.parseObject(json), rules));
    }

    /** Returns the {@link ApplySchema}, which does not depend on the names in the definitions. */
    synchronized Schema applySchema(CrdOpenApiSchemas definitions) {
        if (applySchema == null) {
            applySchema = ApplySchema.of(definitions);
        }
        return applySchema;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CrdSchema schema && Arrays.equals(json, schema.json);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
