package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;

/**
 * Checks a value against a schema, as upstream's OpenAPI validator does. Where there is an old
 * value, faults of parts that did not change are let pass (<a
 * href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/4008-crd-ratcheting">KEP-4008</a>).
 * One object serves one check.
 */
public final class SchemaValueValidator {

    private final SchemaFieldErrors faults = new SchemaFieldErrors();
    private final ValidationBudget effort = new ValidationBudget();
    private final String prefix;

    /** Whether a part was found that differs from what it was; its parents then differ as well. */
    private boolean changed;

    private SchemaValueValidator(String prefix) {
        this.prefix = prefix;
    }

    /**
     * What is wrong with a value.
     *
     * @param old what the value was before; null where it is new
     * @param field the field that the value stands in, which comes before all paths; may be empty
     */
    public static List<Cause> check(
            StructuralSchema schema, JsonNode value, @Nullable JsonNode old, String field) {
        var check = new SchemaValueValidator(field);
        check.value(schema, value, old, FieldPath.ROOT);
        if (check.effort.exhausted()) {
            check.site(FieldPath.ROOT).composite(ValidationBudget.TOO_MUCH);
        }
        return check.faults.causes();
    }

    private ErrorLocation site(FieldPath path) {
        return new ErrorLocation(faults, prefix, path);
    }

    /**
     * @return how many checks were made, by which alternatives are compared that all fail
     */
    private int value(StructuralSchema schema, JsonNode value, @Nullable JsonNode old, FieldPath path) {
        if (!effort.spend(1)) {
            return 0;
        }
        int before = faults.size();
        boolean outer = changed;
        changed = false;
        int checks = rules(schema, value, old, path);
        if (faults.size() > before && old != null) {
            if (!changed && JsonValueEquality.of(value, old)) {
                faults.cutTo(before);
            } else {
                changed = true;
            }
        }
        changed |= outer;
        return checks;
    }

    private int rules(StructuralSchema schema, JsonNode value, @Nullable JsonNode old, FieldPath path) {
        ValueConstraints rules = schema.rules();
        if (!ValueTypeValidation.isPlain(schema, value)) {
            ValueTypeValidation.check(schema, value, site(path));
        }
        int checks = 1;
        if (value.isNull()) {
            enumeration(rules, value, path);
            return checks;
        }
        checks += combined(rules, value, path);
        switch (value.getNodeType()) {
            case STRING -> StringValidation.check(rules, value.asString(), site(path), effort);
            case NUMBER -> {
                if (!rules.numbers().equals(NO_BOUNDS) || !schema.type().isEmpty()) {
                    String type = schema.intOrString() ? "" : schema.type();
                    rules.numbers().check(value, type, rules.format(), site(path));
                }
            }
            case ARRAY -> checks += elements(schema, value, old, path);
            default -> {}
        }
        enumeration(rules, value, path);
        return value.isObject() ? checks + fields(schema, value, old, path) : checks;
    }

    private static final NumberConstraints NO_BOUNDS = StructuralSchema.ANYTHING.rules().numbers();

    private void enumeration(ValueConstraints rules, JsonNode value, FieldPath path) {
        List<JsonNode> allowed = rules.enumeration();
        if (!allowed.isEmpty() && allowed.stream().noneMatch(each -> JsonValueEquality.of(each, value))) {
            site(path).notSupported(value, allowed);
        }
    }

    private int elements(StructuralSchema schema, JsonNode list, @Nullable JsonNode old, FieldPath path) {
        int checks = 0;
        StructuralSchema items = schema.items();
        if (items != null) {
            var before = ListElementCorrelator.of(schema, old);
            for (int i = 0; i < list.size(); i++) {
                JsonNode element = list.get(i);
                checks += value(items, element, before.of(element, i), path.element(i));
            }
        }
        ValueConstraints rules = schema.rules();
        int size = list.size();
        if (rules.minItems() != null && size < rules.minItems()) {
            site(path)
                    .invalid(
                            Integer.toString(size),
                            "should have at least " + rules.minItems() + " items");
        }
        if (rules.maxItems() != null && size > rules.maxItems()) {
            site(path).tooMany(size, rules.maxItems());
        }
        if (rules.uniqueItems() && !ListUniquenessValidation.repeated(list.valueStream().toList()).isEmpty()) {
            site(path).invalid("\"\"", "shouldn't contain duplicates");
        }
        return checks;
    }

    private int fields(StructuralSchema schema, JsonNode object, @Nullable JsonNode old, FieldPath path) {
        ValueConstraints rules = schema.rules();
        int size = object.size();
        if (rules.minProperties() != null && size < rules.minProperties()) {
            site(path)
                    .invalid(
                            Integer.toString(size),
                            "should have at least " + rules.minProperties() + " properties");
            return 0;
        }
        if (rules.maxProperties() != null && size > rules.maxProperties()) {
            site(path).tooMany(size, rules.maxProperties());
            return 0;
        }
        int checks = 0;
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            String name = entry.getKey();
            StructuralSchema field = schema.field(name);
            if (field != null) {
                JsonNode before = old == null ? null : old.get(name);
                checks += value(field, entry.getValue(), before, path.field(name));
            } else if (schema.closed()) {
                site(path.field(name)).invalid(ErrorValueFormatter.quoted(name), "is a forbidden property");
            }
        }
        for (String name : rules.required()) {
            if (!object.has(name)) {
                site(path).required(name);
            }
        }
        return checks;
    }

    /** Alternatives judge a value as a whole, so that what it was before is of no interest. */
    private int combined(ValueConstraints rules, JsonNode value, FieldPath path) {
        int checks = anyOf(rules.anyOf(), value, path) + oneOf(rules.oneOf(), value, path);
        int valid = 0;
        for (StructuralSchema each : rules.allOf()) {
            int before = faults.size();
            checks += value(each, value, null, path);
            valid += faults.size() == before ? 1 : 0;
        }
        if (valid < rules.allOf().size()) {
            String none = valid == 0 ? ". None validated" : "";
            composite(path, "must validate all the schemas (allOf)" + none);
        }
        StructuralSchema not = rules.not();
        if (not != null && attempt(not, value, path).faults().isEmpty()) {
            composite(path, "must not validate the schema (not)");
        }
        return checks;
    }

    private void composite(FieldPath path, String text) {
        site(path).composite("\"" + path + "\" " + text);
    }

    /** The outcome of an alternative, whose faults count only if no other alternative fits. */
    private record AlternativeResult(List<Cause> faults, int checks) {
        static final AlternativeResult NONE = new AlternativeResult(List.of(), -1);

        AlternativeResult better(AlternativeResult other) {
            return other.checks > checks ? other : this;
        }
    }

    private AlternativeResult attempt(StructuralSchema schema, JsonNode value, FieldPath path) {
        int before = faults.size();
        int checks = value(schema, value, null, path);
        return new AlternativeResult(faults.cutTo(before), checks);
    }

    private int anyOf(List<StructuralSchema> schemas, JsonNode value, FieldPath path) {
        AlternativeResult best = AlternativeResult.NONE;
        for (StructuralSchema schema : schemas) {
            AlternativeResult attempt = attempt(schema, value, path);
            if (attempt.faults().isEmpty()) {
                return attempt.checks();
            }
            best = best.better(attempt);
        }
        if (!schemas.isEmpty()) {
            composite(path, "must validate at least one schema (anyOf)");
            faults.addAll(best.faults());
        }
        return Math.max(0, best.checks());
    }

    private int oneOf(List<StructuralSchema> schemas, JsonNode value, FieldPath path) {
        AlternativeResult best = AlternativeResult.NONE;
        int valid = 0;
        for (StructuralSchema schema : schemas) {
            AlternativeResult attempt = attempt(schema, value, path);
            if (attempt.faults().isEmpty()) {
                valid++;
            } else {
                best = best.better(attempt);
            }
        }
        if (!schemas.isEmpty() && valid != 1) {
            String found =
                    valid == 0 ? "Found none valid" : "Found " + valid + " valid alternatives";
            composite(path, "must validate one and only one schema (oneOf). " + found);
            if (valid == 0) {
                faults.addAll(best.faults());
            }
        }
        return Math.max(0, best.checks());
    }
}
