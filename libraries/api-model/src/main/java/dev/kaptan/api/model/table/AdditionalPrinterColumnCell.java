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
 * Computes a cell of a CRD's {@code additionalPrinterColumns}. The cell is the first value that the
 * column's JSONPath matches, or null if that value has the wrong type.
 */
final class AdditionalPrinterColumnCell {

    private static final JsonNode NULL_CELL = JsonNodeFactory.instance.nullNode();

    /** Numbers with more integer digits than this are printed with an exponent. */
    private static final int MAX_PLAIN_DIGITS = 21;

    private AdditionalPrinterColumnCell() {}

    static JsonNode of(JsonPath path, String type, ObjectNode object, Instant now) {
        List<JsonNode> found = path.findAll(object);
        if (found.isEmpty()) {
            return NULL_CELL;
        }
        JsonNode value = found.getFirst();
        return switch (type) {
            case "string" -> JsonNodeFactory.instance.stringNode(text(value));
            case "integer" -> value.isNumber() ? truncate(value.decimalValue()) : NULL_CELL;
            case "number" -> value.isNumber() ? value : NULL_CELL;
            case "boolean" -> value.isBoolean() ? value : NULL_CELL;
            case "date" -> value.isString() ? age(value.asString(), now) : NULL_CELL;
            default -> NULL_CELL;
        };
    }

    private static JsonNode truncate(BigDecimal number) {
        return Json.number(number.setScale(0, RoundingMode.DOWN).longValue());
    }

    private static JsonNode age(String text, Instant now) {
        boolean malformed = !text.isEmpty() && HumanDuration.instant(text) == null;
        return JsonNodeFactory.instance.stringNode(
                malformed ? "<invalid>" : HumanDuration.since(text, now));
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
        return digitsBeforePoint > MAX_PLAIN_DIGITS
                ? shortest.toString().toLowerCase(java.util.Locale.ROOT)
                : shortest.toPlainString();
    }

    /** Returns a copy with object fields in alphabetical order, as upstream prints them. */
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
