package dev.kaptan.cel;

import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.cel.schema.SchemaType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates the rules in a CRD: they must compile and stay within the cost limits. */
final class RuleExpressionValidator {

    private static final long MAX_REQUEST_BYTES = 3 * 1024 * 1024;

    /**
     * The position of a subschema within the CRD.
     *
     * @param cardinality how often a value can occur there in one object, or -1 if unbounded
     * @param uncorrelatable the outermost enclosing path below which {@code oldSelf} is
     *     unavailable, or null
     */
    private record SchemaLocation(
            String path, boolean resource, long cardinality, @Nullable String uncorrelatable) {

        SchemaLocation child(String step, ObjectNode schema, boolean correlatable) {
            boolean embedded = schema.path("x-kubernetes-embedded-resource").asBoolean(false);
            String lost = uncorrelatable == null && !correlatable ? path : uncorrelatable;
            return new SchemaLocation(path + step, embedded, cardinality, lost);
        }

        /**
         * Returns this location with its cardinality multiplied by {@code maxItems} or {@code
         * maxProperties}.
         */
        SchemaLocation perElement(JsonNode most) {
            boolean bounded = cardinality >= 0 && most.isIntegralNumber();
            long product =
                    bounded ? cardinality * Math.clamp(most.asLong(0), 0, Integer.MAX_VALUE) : -1;
            return new SchemaLocation(path, resource, product < 0 ? -1 : product, uncorrelatable);
        }
    }

    private final FieldErrors errors = new FieldErrors();
    private final SchemaCostLimits limits = new SchemaCostLimits(errors);

    private RuleExpressionValidator() {}

    static List<Cause> validate(ObjectNode schema, String path) {
        var acceptance = new RuleExpressionValidator();
        acceptance.visit(schema, new SchemaLocation(path, true, 1, null));
        acceptance.limits.checkTotal(path);
        return acceptance.errors.causes();
    }

    private void visit(ObjectNode schema, SchemaLocation schemaLocation) {
        if (schema.path("additionalProperties") instanceof ObjectNode values) {
            visit(
                    values,
                    schemaLocation
                            .child(".additionalProperties", values, true)
                            .perElement(schema.path("maxProperties")));
        }

        for (var property : schema.path("properties").properties()) {
            if (property.getValue() instanceof ObjectNode part) {
                visit(
                        part,
                        schemaLocation.child(".properties[" + property.getKey() + "]", part, true));
            }
        }
        if (schema.path("items") instanceof ObjectNode items) {
            boolean map = schema.path("x-kubernetes-list-type").asString("").equals("map");
            visit(
                    items,
                    schemaLocation.child(".items", items, map).perElement(schema.path("maxItems")));
        }
        List<ValidationRule> rules = ValidationRule.of(schema);
        if (!rules.isEmpty()) {
            check(schema, rules, schemaLocation);
        }
    }

    private void check(
            ObjectNode schema, List<ValidationRule> rules, SchemaLocation schemaLocation) {
        String path = schemaLocation.path() + "." + ValidationRule.FIELD;
        SchemaType type = SchemaType.of(schema, SchemaType.SELF, schemaLocation.resource());
        if (type == null) {
            String text =
                    "Internal error: internal error: failed to retrieve type information for "
                            + ValidationRule.FIELD;
            errors.addAll(List.of(new Cause("InternalError", text, path)));
            return;
        }
        long cardinality =
                schemaLocation.cardinality() >= 0
                        ? schemaLocation.cardinality()
                        : MAX_REQUEST_BYTES / (type.declared().minSerializedSize() + 1);
        int index = 0;
        for (CompiledRule rule : CompiledRule.compileAll(rules, type)) {
            check(rule, path + "[" + index++ + "]", cardinality, schemaLocation);
        }
    }

    private void check(
            CompiledRule rule, String path, long cardinality, SchemaLocation schemaLocation) {
        ValidationRule declaration = rule.declaration();
        if (rule.program() != null) {
            limits.add(path + ".rule", "rule", rule.program().maxCost(), cardinality);
        }
        if (rule.error() != null) {
            errors.invalidValue(path + ".rule", declaration.toGoJson(), rule.error());
        }
        if (rule.messageError() != null) {
            errors.invalidValue(
                    path + ".messageExpression", declaration.toGoJson(), rule.messageError());
        }
        if (rule.message() != null) {
            limits.add(
                    path + ".messageExpression", "messageExpression", rule.message().maxCost(), 1);
        }
        if (rule.usesOldSelf() && schemaLocation.uncorrelatable() != null) {
            errors.invalid(
                    path + ".rule",
                    declaration.rule(),
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                            + schemaLocation.uncorrelatable());
        } else if (!rule.usesOldSelf() && declaration.optionalOldSelf() != null) {
            errors.invalidValue(
                    path + ".optionalOldSelf",
                    declaration.optionalOldSelf(),
                    "may not be set if oldSelf is not used in rule");
        }
    }
}
