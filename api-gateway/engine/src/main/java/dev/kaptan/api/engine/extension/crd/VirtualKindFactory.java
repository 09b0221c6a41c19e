package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.builtin.OpenApiDefinitions;
import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;
import dev.kaptan.api.model.schema.SchemaReader;

import tools.jackson.databind.node.ObjectNode;

import java.security.MessageDigest;
import java.util.List;
import java.util.Map;

/** Creates kinds that have a Kaptan-defined schema and whose objects are computed on read. */
public final class VirtualKindFactory {

    private record SchemaOnlyStrategy(CustomResourceSchema customSchema, CrdOpenApiSchemas openApi)
            implements KindStrategy {
        @Override
        public Map<String, ObjectNode> openApiDefinitions() {
            return openApi.all();
        }

        @Override
        public void digestOpenApiSchema(MessageDigest digest) {
            openApi.digestSchema(digest);
        }
    }

    private VirtualKindFactory() {}

    /**
     * Creates a kind whose objects are not stored.
     *
     * @param names the names in CustomResourceDefinition format
     * @param schema the object schema, without metadata
     */
    public static Kind of(
            String group,
            String version,
            ObjectNode names,
            boolean namespaced,
            ObjectNode schema,
            ValidationRuleCompiler rules) {
        var definitions = new CrdOpenApiSchemas(group, version, names, Json.bytes(schema));
        return new Kind(
                group,
                version,
                names.path("kind").asString(),
                names.path("plural").asString(),
                names.path("singular").asString(""),
                List.of(),
                List.of(),
                namespaced,
                names.path("listKind").asString(),
                List.of("get", "list"),
                "",
                false,
                List.of(),
                List.of(),
                List.of(),
                new SchemaReader(OpenApiDefinitions::schema).read(definitions.object()),
                definitions.name(),
                new SchemaOnlyStrategy(CustomResourceSchema.of(schema, rules), definitions));
    }
}
