package dev.kaptan.cel;

import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.cel.schema.SchemaType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Decides which rules a definition may have: they compile, and cannot cost too much. */
final class CrdRuleValidator {

    private static final long LARGEST_REQUEST = 3 * 1024 * 1024;

    /**
     * Where a schema stands.
     *
     * @param times how often it may occur in one object; -1 where nothing bounds it
     * @param uncorrelatable the outermost place within which old and new values cannot be matched;
     *     null if there is none
     */
    private record SchemaLocation(
            String path, boolean resource, long times, @Nullable String uncorrelatable) {

        SchemaLocation below(String step, ObjectNode schema, boolean correlatable) {
            boolean embedded = schema.path("x-kubernetes-embedded-resource").asBoolean(false);
            String lost = uncorrelatable == null && !correlatable ? path : uncorrelatable;
            return new SchemaLocation(path + step, embedded, times, lost);
        }

        /** The same place in each of at most so many elements. */
        SchemaLocation each(JsonNode most) {
            boolean bounded = times >= 0 && most.isIntegralNumber();
            long product = bounded ? times * Math.clamp(most.asLong(0), 0, Integer.MAX_VALUE) : -1;
            return new SchemaLocation(path, resource, product < 0 ? -1 : product, uncorrelatable);
        }
    }

    private final FieldErrors errors = new FieldErrors();
    private final SchemaCostLimits limits = new SchemaCostLimits(errors);

    private CrdRuleValidator() {}

    static List<Cause> objections(ObjectNode schema, String path) {
        var acceptance = new CrdRuleValidator();
        acceptance.visit(schema, new SchemaLocation(path, true, 1, null));
        acceptance.limits.checkTotal(path);
        return acceptance.errors.causes();
    }

    private void visit(ObjectNode schema, SchemaLocation place) {
        if (schema.path("additionalProperties") instanceof ObjectNode values) {
            visit(
                    values,
                    place.below(".additionalProperties", values, true)
                            .each(schema.path("maxProperties")));
        }
        boolean atomic = schema.path("x-kubernetes-map-type").asString("").equals("atomic");
        for (var property : schema.path("properties").properties()) {
            if (property.getValue() instanceof ObjectNode part) {
                visit(part, place.below(".properties[" + property.getKey() + "]", part, !atomic));
            }
        }
        if (schema.path("items") instanceof ObjectNode items) {
            boolean map = schema.path("x-kubernetes-list-type").asString("").equals("map");
            visit(items, place.below(".items", items, map).each(schema.path("maxItems")));
        }
        List<ValidationRule> rules = ValidationRule.of(schema);
        if (!rules.isEmpty()) {
            check(schema, rules, place);
        }
    }

    private void check(ObjectNode schema, List<ValidationRule> rules, SchemaLocation place) {
        String path = place.path() + "." + ValidationRule.FIELD;
        SchemaType type = SchemaType.of(schema, SchemaType.SELF, place.resource());
        if (type == null) {
            String text =
                    "Internal error: internal error: failed to retrieve type information for "
                            + ValidationRule.FIELD;
            errors.addAll(List.of(new Cause("InternalError", text, path)));
            return;
        }
        long times =
                place.times() >= 0
                        ? place.times()
                        : LARGEST_REQUEST / (type.declared().smallest() + 1);
        int index = 0;
        for (CompiledRule rule : CompiledRule.all(rules, type)) {
            check(rule, path + "[" + index++ + "]", times, place);
        }
    }

    private void check(CompiledRule rule, String path, long times, SchemaLocation place) {
        ValidationRule declaration = rule.declaration();
        if (rule.program() != null) {
            limits.add(path + ".rule", "rule", rule.program().worstCost(), times);
        }
        if (rule.error() != null) {
            errors.invalidValue(path + ".rule", declaration.shown(), rule.error());
        }
        if (rule.messageError() != null) {
            errors.invalidValue(
                    path + ".messageExpression", declaration.shown(), rule.messageError());
        }
        if (rule.message() != null) {
            limits.add(
                    path + ".messageExpression",
                    "messageExpression",
                    rule.message().worstCost(),
                    1);
        }
        if (rule.usesOldSelf() && place.uncorrelatable() != null) {
            errors.invalid(
                    path + ".rule",
                    declaration.rule(),
                    "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                            + place.uncorrelatable());
        } else if (!rule.usesOldSelf() && declaration.optionalOldSelf() != null) {
            errors.invalidValue(
                    path + ".optionalOldSelf",
                    declaration.optionalOldSelf(),
                    "may not be set if oldSelf is not used in rule");
        }
    }
}
