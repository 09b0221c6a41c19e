package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.GoStrings;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

/**
 * Validates a value against a schema, like upstream's OpenAPI validator. If there is an old value,
 * errors in unchanged parts are ignored (<a
 * href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/4008-crd-ratcheting">KEP-4008</a>).
 * Each instance performs one validation.
 */
public final class SchemaValueValidator {

    private final Field root;
    private final ValidationBudget validationBudget = new ValidationBudget();

    /**
     * Whether a nested value is known to differ from its old value, so that ratcheting need not
     * compare its parents.
     */
    private boolean changed;

    private SchemaValueValidator(Field root) {
        this.root = root;
    }

    /**
     * Returns the validation errors of a value.
     *
     * @param old the previous value, or null if it is new
     * @param field the value's path, which prefixes all error paths; may be empty
     */
    public static List<Cause> validate(
            StructuralSchema schema, JsonNode value, @Nullable JsonNode old, String field) {
        var check = new SchemaValueValidator(Field.of(value, field));
        check.validateValue(schema, value, CorrelatedValue.of(schema, value, old), FieldPath.ROOT);
        if (check.validationBudget.isExhausted()) {
            check.location(FieldPath.ROOT).composite(ValidationBudget.EXCEEDED_MESSAGE);
        }
        return check.root.causes();
    }

    private FieldErrorReporter location(FieldPath path) {
        return new FieldErrorReporter(root, path);
    }

    /**
     * Validates a value and returns the number of checks performed. If all {@code anyOf} or {@code
     * oneOf} alternatives fail, this number selects the one to report.
     */
    private int validateValue(
            StructuralSchema schema,
            JsonNode value,
            @Nullable CorrelatedValue old,
            FieldPath path) {
        if (!validationBudget.spend(1)) {
            return 0;
        }
        int before = root.errorCount();
        boolean outer = changed;
        changed = false;
        int checks = validateConstraints(schema, value, old, path);
        if (root.errorCount() > before && old != null) {
            if (!changed && old.isUnchanged()) {
                root.removeErrorsAfter(before);
            } else {
                changed = true;
            }
        }
        changed |= outer;
        return checks;
    }

    private int validateConstraints(
            StructuralSchema schema,
            JsonNode value,
            @Nullable CorrelatedValue old,
            FieldPath path) {
        ValueConstraints rules = schema.rules();
        if (!ValueTypeValidation.hasExactType(schema, value)) {
            ValueTypeValidation.validate(schema, value, location(path));
        }
        int checks = 1;
        if (value.isNull()) {
            validateEnum(rules, value, path);
            return checks;
        }
        checks += validateCombinators(rules, value, path);
        switch (value.getNodeType()) {
            case STRING ->
                    StringValidation.validate(
                            rules, value.asString(), location(path), validationBudget);
            case NUMBER -> {
                if (!rules.numbers().equals(NO_BOUNDS) || !schema.type().isEmpty()) {
                    String type = schema.intOrString() ? "" : schema.type();
                    rules.numbers().validate(value, type, rules.format(), location(path));
                }
            }
            case ARRAY -> checks += validateElements(schema, value, old, path);
            default -> {}
        }
        validateEnum(rules, value, path);
        return value.isObject() ? checks + validateFields(schema, value, old, path) : checks;
    }

    private static final NumberConstraints NO_BOUNDS = StructuralSchema.ANYTHING.rules().numbers();

    private void validateEnum(ValueConstraints rules, JsonNode value, FieldPath path) {
        List<JsonNode> allowed = rules.enumeration();
        if (!allowed.isEmpty()
                && allowed.stream().noneMatch(each -> JsonValueEquality.isEqual(each, value))) {
            location(path).notSupported(value, allowed);
        }
    }

    private int validateElements(
            StructuralSchema schema, JsonNode list, @Nullable CorrelatedValue old, FieldPath path) {
        int checks = 0;
        StructuralSchema items = schema.items();
        if (items != null) {

            for (int i = 0; i < list.size(); i++) {
                JsonNode element = list.get(i);
                checks +=
                        validateValue(
                                items,
                                element,
                                old == null ? null : old.element(i),
                                path.element(i));
            }
        }
        ValueConstraints rules = schema.rules();
        int size = list.size();
        if (rules.minItems() != null && size < rules.minItems()) {
            location(path)
                    .invalid(
                            Integer.toString(size),
                            "should have at least " + rules.minItems() + " items");
        }
        if (rules.maxItems() != null && size > rules.maxItems()) {
            location(path).tooMany(size, rules.maxItems());
        }
        if (rules.uniqueItems()
                && !ListUniquenessValidation.duplicateIndexes(list.valueStream().toList())
                        .isEmpty()) {
            location(path).invalid("\"\"", "shouldn't contain duplicates");
        }
        return checks;
    }

    private int validateFields(
            StructuralSchema schema,
            JsonNode object,
            @Nullable CorrelatedValue old,
            FieldPath path) {
        ValueConstraints rules = schema.rules();
        int size = object.size();
        if (rules.minProperties() != null && size < rules.minProperties()) {
            location(path)
                    .invalid(
                            Integer.toString(size),
                            "should have at least " + rules.minProperties() + " properties");
        }
        if (rules.maxProperties() != null && size > rules.maxProperties()) {
            location(path).tooMany(size, rules.maxProperties());
        }
        int checks = 0;
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            String name = entry.getKey();
            StructuralSchema field = schema.field(name);
            if (field != null) {
                CorrelatedValue before = old == null ? null : old.field(name);
                checks += validateValue(field, entry.getValue(), before, path.field(name));
            } else if (schema.closed()) {
                location(path.field(name))
                        .invalid(GoStrings.quote(name), "is a forbidden property");
            }
        }
        for (String name : rules.required()) {
            if (!object.has(name)) {
                location(path).required(name);
            }
        }
        return checks;
    }

    /**
     * Validates {@code anyOf}, {@code oneOf}, {@code allOf} and {@code not}, without ratcheting
     * inside them.
     */
    private int validateCombinators(ValueConstraints rules, JsonNode value, FieldPath path) {
        int checks = anyOf(rules.anyOf(), value, path) + oneOf(rules.oneOf(), value, path);
        int valid = 0;
        for (StructuralSchema each : rules.allOf()) {
            int before = root.errorCount();
            checks += validateValue(each, value, null, path);
            valid += root.errorCount() == before ? 1 : 0;
        }
        if (valid < rules.allOf().size()) {
            String none = valid == 0 ? ". None validated" : "";
            composite(path, "must validate all the schemas (allOf)" + none);
        }
        StructuralSchema not = rules.not();
        if (not != null && attempt(not, value, path).errors().isEmpty()) {
            composite(path, "must not validate the schema (not)");
        }
        return checks;
    }

    private void composite(FieldPath path, String text) {
        location(path).composite("\"" + path + "\" " + text);
    }

    /** The result of validating one {@code anyOf} or {@code oneOf} alternative. */
    private record AlternativeResult(List<Cause> errors, int checks) {
        static final AlternativeResult NONE = new AlternativeResult(List.of(), -1);

        AlternativeResult better(AlternativeResult other) {
            return other.checks > checks ? other : this;
        }
    }

    private AlternativeResult attempt(StructuralSchema schema, JsonNode value, FieldPath path) {
        int before = root.errorCount();
        int checks = validateValue(schema, value, null, path);
        return new AlternativeResult(root.removeErrorsAfter(before), checks);
    }

    private int anyOf(List<StructuralSchema> schemas, JsonNode value, FieldPath path) {
        AlternativeResult best = AlternativeResult.NONE;
        for (StructuralSchema schema : schemas) {
            AlternativeResult alternativeResult = attempt(schema, value, path);
            if (alternativeResult.errors().isEmpty()) {
                return alternativeResult.checks();
            }
            best = best.better(alternativeResult);
        }
        if (!schemas.isEmpty()) {
            composite(path, "must validate at least one schema (anyOf)");
            root.addAll(best.errors());
        }
        return Math.max(0, best.checks());
    }

    private int oneOf(List<StructuralSchema> schemas, JsonNode value, FieldPath path) {
        AlternativeResult best = AlternativeResult.NONE;
        int valid = 0;
        for (StructuralSchema schema : schemas) {
            AlternativeResult alternativeResult = attempt(schema, value, path);
            if (alternativeResult.errors().isEmpty()) {
                valid++;
            } else {
                best = best.better(alternativeResult);
            }
        }
        if (!schemas.isEmpty() && valid != 1) {
            String found =
                    valid == 0 ? "Found none valid" : "Found " + valid + " valid alternatives";
            composite(path, "must validate one and only one schema (oneOf). " + found);
            if (valid == 0) {
                root.addAll(best.errors());
            }
        }
        return Math.max(0, best.checks());
    }
}
