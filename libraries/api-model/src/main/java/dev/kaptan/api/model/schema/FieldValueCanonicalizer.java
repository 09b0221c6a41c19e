package dev.kaptan.api.model.schema;

import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.ZeroTime;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.helpers.time.GoTimestamps;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/**
 * Rewrites field values to upstream's canonical form: the quantity {@code 0.5} becomes {@code
 * 500m}, and timestamps are converted to UTC. A null in a map or list becomes the zero value, such
 * as {@code ""} for a label. Empty fields are added and dropped as by {@link EmptyFields}.
 */
public final class FieldValueCanonicalizer {

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss'Z'");

    private static final Instant ZERO_TIME = Instant.parse("0001-01-01T00:00:00Z");

    /** Upstream does not round the amounts of a RuntimeClass. */
    private static final String OVERHEAD = "io.k8s.api.node.v1.Overhead";

    private FieldValueCanonicalizer() {}

    /**
     * Canonicalizes {@code tree} in place. The tree must have passed {@link FieldTypeChecker} and
     * have no null fields.
     */
    public static void apply(ObjectNode tree, Schema schema) {
        rewriteFields(tree, schema);
        EmptyFields.normalizeDecoded(tree, schema);
    }

    private static void rewriteFields(ObjectNode tree, Schema schema) {
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            Schema property = schema.property(entry.getKey());
            Schema child = property != null ? property : schema.additionalProperties();
            if (property == null && isResourceList(schema)) {
                entry.setValue(resourceAmount(entry.getValue()));
            } else if (child != null && isResourceList(child) && !isRounded(schema.definition())) {
                entry.getValue()
                        .properties()
                        .forEach(each -> each.setValue(quantity(each.getValue())));
            } else if (child != null
                    && !(entry.getValue().isNull() && child.type() == Schema.ValueType.ARRAY)) {
                entry.setValue(value(entry.getValue(), child));
            }
        }
    }

    /**
     * The capacities of devices are no ResourceLists, and upstream forgets to round the overhead.
     */
    private static boolean isRounded(String owner) {
        return !owner.equals(OVERHEAD) && !owner.startsWith("io.k8s.api.resource.");
    }

    private static boolean isResourceList(Schema schema) {
        Schema values = schema.additionalProperties();
        return values != null && GoTypeNames.simpleName(values.definition()).equals("Quantity");
    }

    /** Returns the canonical form of a ResourceList value, rounded up to milli-units. */
    private static JsonNode resourceAmount(JsonNode value) {
        return text(value, parse(value).roundedToMilli().toString());
    }

    private static JsonNode quantity(JsonNode value) {
        return text(value, parse(value).toString());
    }

    private static Quantity parse(JsonNode value) {
        return Quantity.parse(value.isNull() ? "0" : quantityText(value));
    }

    private static JsonNode value(JsonNode value, Schema schema) {
        if (value.isNull()) {
            return GoZeroValue.of(schema);
        }
        if (value instanceof ObjectNode object) {
            rewriteFields(object, schema);
        } else if (value instanceof ArrayNode array) {
            elements(array, schema.items());
        } else if (schema.type() == Schema.ValueType.STRING && !schema.definition().isEmpty()) {
            return scalar(value, GoTypeNames.simpleName(schema.definition()));
        } else if (schema.format().equals("byte")) {
            return text(value, GoBase64.canonical(value.asString("")));
        }
        return value;
    }

    private static void elements(ArrayNode array, @Nullable Schema items) {
        if (items != null) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, value(array.get(i), items));
            }
        }
    }

    private static JsonNode scalar(JsonNode value, String type) {
        String text = type.equals("Quantity") ? quantityText(value) : value.asString("");
        if (type.equals("Time") && CanonicalTimestamps.matches(text)) {
            return value;
        }
        if (type.endsWith("Time") && GoTimestamps.parse(text).toInstant().equals(ZERO_TIME)) {
            return ZeroTime.NODE;
        }
        String canonical =
                switch (type) {
                    case "Quantity" -> Quantity.parse(text).toString();
                    case "Time" -> time(text, SECONDS);
                    case "MicroTime" -> time(text, GoTimestamps.MICROS);
                    default -> text;
                };
        return text(value, canonical);
    }

    private static JsonNode text(JsonNode value, String canonical) {
        boolean same = value.isString() && canonical.equals(value.stringValue());
        return same ? value : JsonNodeFactory.instance.stringNode(canonical);
    }

    /** Returns a JSON string or number as text for quantity parsing. */
    static String quantityText(JsonNode value) {
        if (!value.isNumber()) {
            return value.isString() ? value.stringValue().strip() : "?";
        }
        return GoValueNormalizer.format(value.decimalValue());
    }

    private static String time(String text, DateTimeFormatter format) {
        return GoTimestamps.parse(text).withOffsetSameInstant(ZoneOffset.UTC).format(format);
    }
}
