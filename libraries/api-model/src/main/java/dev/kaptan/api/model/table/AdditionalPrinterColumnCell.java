package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.jsonpath.JsonPath;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/**
 * A cell of {@code additionalPrinterColumns}: the first value that the path finds, in the column's
 * type; null where it has another.
 */
final class AdditionalPrinterColumnCell {

    private static final JsonNode NOTHING = JsonNodeFactory.instance.nullNode();

    /** Go prints larger exponents than this as {@code 1e+21}. */
    private static final int LONGEST_NUMBER = 21;

    private AdditionalPrinterColumnCell() {}

    static JsonNode of(JsonPath path, String type, ObjectNode object, Instant now) {
        List<JsonNode> found = path.findAll(object);
        if (found.isEmpty()) {
            return NOTHING;
        }
        JsonNode value = found.getFirst();
        return switch (type) {
            case "string" -> JsonNodeFactory.instance.stringNode(text(value));
            case "integer" -> value.isNumber() ? whole(value.decimalValue()) : NOTHING;
            case "number" -> value.isNumber() ? value : NOTHING;
            case "boolean" -> value.isBoolean() ? value : NOTHING;
            case "date" -> value.isString() ? age(value.asString(), now) : NOTHING;
            default -> NOTHING;
        };
    }

    private static JsonNode whole(BigDecimal number) {
        return Json.number(number.setScale(0, RoundingMode.DOWN).longValue());
    }

    private static JsonNode age(String text, Instant now) {
        boolean malformed = !text.isEmpty() && HumanDuration.instant(text) == null;
        return JsonNodeFactory.instance.stringNode(malformed ? "<invalid>" : HumanDuration.since(text, now));
    }

    private static String text(JsonNode value) {
        if (value.isNull()) {
            return "<no value>";
        }
        if (value.isNumber() && !value.isIntegralNumber()) {
            return number(value.decimalValue());
        }
        return value.isContainer() ? sorted(value).toString() : value.asString();
    }

    private static String number(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        int digitsBeforePoint = shortest.precision() - shortest.scale();
        return digitsBeforePoint > LONGEST_NUMBER
                ? shortest.toString().toLowerCase(java.util.Locale.ROOT)
                : shortest.toPlainString();
    }

    /** Upstream prints the fields of maps in alphabetical order. */
    private static JsonNode sorted(JsonNode value) {
        if (value.isArray()) {
            var array = Json.array();
            value.forEach(each -> array.add(sorted(each)));
            return array;
        }
        if (!value.isObject()) {
            return value;
        }
        var fields = new TreeMap<String, JsonNode>();
        value.properties().forEach(each -> fields.put(each.getKey(), sorted(each.getValue())));
        ObjectNode object = Json.object();
        fields.forEach(object::set);
        return object;
    }
}
