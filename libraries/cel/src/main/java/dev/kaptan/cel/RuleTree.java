package dev.kaptan.cel;

import dev.kaptan.cel.schema.SchemaType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The CEL rules of a schema and its subschemas. Subschemas without rules are omitted, and
 * expressions are compiled on first use.
 */
final class RuleTree {

    private final ObjectNode schema;
    private final SchemaType type;
    private final List<ValidationRule> declarations;
    private final Map<String, RuleTree> properties = new LinkedHashMap<>();
    private final List<RuleTree> allOf = new ArrayList<>();
    private @Nullable RuleTree elements;
    private volatile @Nullable List<CompiledRule> compiled;

    private RuleTree(ObjectNode schema, SchemaType type, List<ValidationRule> declarations) {
        this.schema = schema;
        this.type = type;
        this.declarations = declarations;
    }

    /** Returns the rules of a whole resource, or null if there are none. */
    static @Nullable RuleTree of(ObjectNode schema) {
        SchemaType type = SchemaType.of(schema, SchemaType.SELF, true);
        return type == null ? null : read(schema, schema, type);
    }

    /**
     * Builds the rule tree for a schema, or returns null if it has no rules.
     *
     * @param rules the schema that declares the rules: {@code schema} itself or an entry of its
     *     {@code allOf}
     */
    private static @Nullable RuleTree read(ObjectNode rules, ObjectNode schema, SchemaType type) {
        var tree =
                new RuleTree(
                        schema,
                        type,
                        ValidationRule.of(rules).stream()
                                .filter(rule -> !rule.rule().isBlank())
                                .toList());
        for (var property : rules.path("properties").properties()) {
            String name = property.getKey();
            RuleTree branch =
                    branch(
                            property.getValue(),
                            schema.path("properties").path(name),
                            type.property(name));
            if (branch != null) {
                tree.properties.put(name, branch);
            }
        }
        String inside = type.declared().fields().isEmpty() ? elementsOf(schema) : "";
        if (!inside.isEmpty()) {
            tree.elements = branch(rules.path(inside), schema.path(inside), type.element());
        }
        for (JsonNode part : rules.path("allOf")) {
            RuleTree branch = branch(part, schema, type);
            if (branch != null) {
                tree.allOf.add(branch);
            }
        }
        return tree.isEmpty() ? null : tree;
    }

    private static String elementsOf(ObjectNode schema) {
        return schema.has("items") ? "items" : "additionalProperties";
    }

    private static @Nullable RuleTree branch(
            JsonNode rules, JsonNode schema, @Nullable SchemaType type) {
        return type != null && rules instanceof ObjectNode from && schema instanceof ObjectNode of
                ? read(from, of, type)
                : null;
    }

    private boolean isEmpty() {
        return declarations.isEmpty()
                && properties.isEmpty()
                && allOf.isEmpty()
                && elements == null;
    }

    /** Returns whether the only rule for this value is that it must not change. */
    boolean isOnlyImmutable() {
        return declarations.size() == 1
                && declarations.getFirst().rule().equals("self == oldSelf")
                && !declarations.getFirst().isOldSelfOptional()
                && !schema.has("format")
                && schema.path("type").asString("").equals("string");
    }

    ObjectNode schema() {
        return schema;
    }

    SchemaType type() {
        return type;
    }

    Map<String, RuleTree> properties() {
        return properties;
    }

    /** Returns the rules for a list's elements or a map's values. */
    @Nullable RuleTree elements() {
        return elements;
    }

    /** Returns the additional rules for the same value, from {@code allOf}. */
    List<RuleTree> allOf() {
        return allOf;
    }

    /**
     * Returns the rules for this value, compiling them on first use. A race only compiles them
     * twice.
     */
    List<CompiledRule> rules() {
        List<CompiledRule> known = compiled;
        if (known == null) {
            known =
                    declarations.isEmpty()
                            ? List.of()
                            : CompiledRule.compileAll(declarations, type);
            compiled = known;
        }
        return known;
    }
}
