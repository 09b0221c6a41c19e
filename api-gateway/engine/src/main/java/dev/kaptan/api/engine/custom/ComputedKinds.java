package dev.kaptan.api.engine.custom;

import dev.kaptan.api.model.builtin.Definitions;
import dev.kaptan.api.model.custom.CustomSchema;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.rule.RuleCompiler;
import dev.kaptan.api.model.schema.SchemaReader;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Kinds with a schema of our own whose objects are computed when they are read. */
public final class ComputedKinds {

    private record Described(CustomSchema customSchema, CustomDefinitions openApi)
            implements KindStrategy {
        @Override
        public Map<String, ObjectNode> definitions() {
            return openApi.all();
        }
    }

    private ComputedKinds() {}

    /**
     * @param names as a CustomResourceDefinition has them
     * @param schema of an object, without its metadata
     */
    public static Kind of(
            String group,
            String version,
            ObjectNode names,
            boolean namespaced,
            ObjectNode schema,
            RuleCompiler rules) {
        var definitions = new CustomDefinitions(group, version, names, schema);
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
                new SchemaReader(Definitions::schema).read(definitions.object()),
                definitions.name(),
                new Described(CustomSchema.of(schema, rules), definitions));
    }
}
