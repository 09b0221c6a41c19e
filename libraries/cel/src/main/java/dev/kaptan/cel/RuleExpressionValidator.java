package dev.kaptan.cel;

import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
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
            Field schema, boolean resource, long cardinality, @Nullable String uncorrelatable) {
        SchemaLocation child(Field child, boolean correlatable) {
            boolean embedded = child.get("x-kubernetes-embedded-resource").flag();
            String lost = uncorrelatable == null && !correlatable ? schema.path() : uncorrelatable;
            return new SchemaLocation(child, embedded, cardinality, lost);
        }

        SchemaLocation perElement(JsonNode most) {
            boolean bounded = cardinality >= 0 && most.isIntegralNumber();
            long product =
                    bounded ? cardinality * Math.clamp(most.asLong(0), 0, Integer.MAX_VALUE) : -1;
            return new SchemaLocation(schema, resource, product < 0 ? -1 : product, uncorrelatable);
        }
    }

    private final SchemaCostLimits limits = new SchemaCostLimits();

    private RuleExpressionValidator() {}

    static List<Cause> validate(ObjectNode schema, String path) {
        Field root = Field.of(schema, path);
        var acceptance = new RuleExpressionValidator();
        acceptance.visit(new SchemaLocation(root, true, 1, null));
        acceptance.limits.checkTotal(root);
        return root.causes();
    }

    private void visit(SchemaLocation location) {
        Field schema = location.schema();
        if (!schema.isObject()) {
            return;
        }
        visit(
                location.child(schema.get("additionalProperties"), true)
                        .perElement(schema.get("maxProperties").value()));
        Field properties = schema.get("properties");
        properties.keys().forEach(name -> visit(location.child(properties.key(name), true)));
        if (schema.has("items")) {
            boolean map = schema.get("x-kubernetes-list-type").is("map");
            visit(
                    location.child(schema.get("items"), map)
                            .perElement(schema.get("maxItems").value()));
        }
        List<ValidationRule> rules = ValidationRule.of(schema.object());
        if (!rules.isEmpty()) {
            check(rules, location);
        }
    }

    private void check(List<ValidationRule> rules, SchemaLocation location) {
        Field field = location.schema().get(ValidationRule.FIELD);
        SchemaType type =
                SchemaType.of(location.schema().object(), SchemaType.SELF, location.resource());
        if (type == null) {
            String text =
                    "Internal error: internal error: failed to retrieve type information for "
                            + ValidationRule.FIELD;
            field.addAll(List.of(new Cause("InternalError", text, field.path())));
            return;
        }
        long cardinality =
                location.cardinality() >= 0
                        ? location.cardinality()
                        : MAX_REQUEST_BYTES / (type.declared().minSerializedSize() + 1);
        int index = 0;
        for (CompiledRule rule : CompiledRule.compileAll(rules, type)) {
            check(rule, field.item(index++), cardinality, location);
        }
    }

    private void check(CompiledRule rule, Field field, long cardinality, SchemaLocation location) {
        Field expression = field.get("rule");
        Field message = field.get("messageExpression");
        if (rule.program() != null) {
            limits.add(expression, "rule", rule.program().maxCost(), cardinality);
        }
        if (rule.error() != null) {
            expression.invalidValue(rule.declaration().toGoJson(), rule.error());
        }
        if (rule.messageError() != null) {
            message.invalidValue(rule.declaration().toGoJson(), rule.messageError());
        }
        if (rule.message() != null) {
            limits.add(message, "messageExpression", rule.message().maxCost(), 1);
        }
        if (!rule.usesOldSelf()) {
            field.get("optionalOldSelf")
                    .invalidIf(
                            field.has("optionalOldSelf"),
                            "may not be set if oldSelf is not used in rule");
        } else if (location.uncorrelatable() != null) {
            expression.invalid(
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                            + location.uncorrelatable());
        }
    }
}
