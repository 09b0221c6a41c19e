package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.manifest.Manifest;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives edits from a sample and its OpenAPI schema: another value for each field that is set, the
 * removal of optional ones, and a value for the switches, choices and fields of Pods that are not
 * set. Whether the API server accepts an edit is not known here.
 */
final class EditGenerator {

    /** Fields that refer to other objects or select them. A made-up value would match nothing. */
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?i)kind|apiVersion|apiGroup|.*(selector|namespace|Ref|Refs|ClassName)");

    private static final Pattern LAST_NUMBER = Pattern.compile("(?s)(.*?)(\\d{1,9})(\\D*)");

    /**
     * How deep below the spec unset fields are tried. Further down are embedded Kubernetes types.
     */
    private static final int MAX_UNSET_DEPTH = 3;

    private final Manifest sample;
    private final List<FieldEdit> changes = new ArrayList<>();
    private final List<FieldEdit> removals = new ArrayList<>();
    private final List<FieldEdit> additions = new ArrayList<>();

    private final List<FieldEdit> breakages = new ArrayList<>();

    EditGenerator(Manifest sample, JsonNode schema) {
        this.sample = sample;
        var spec = sample.object().path("spec");
        visit(
                List.of("spec"),
                spec.isObject() ? spec : Json.object(),
                Json.at(schema, "properties", "spec"));
    }

    /** Returns the edits after which Pods never become ready. */
    List<FieldEdit> breakages() {
        return breakages;
    }

    /** Returns changes, removals and additions in turn, each with the least nested fields first. */
    List<FieldEdit> edits() {
        Comparator<FieldEdit> depth =
                Comparator.comparingInt(edit -> edit.path().split("[.\\[]", -1).length);
        return interleaved(
                Stream.of(changes, removals, additions)
                        .map(each -> each.stream().sorted(depth).toList())
                        .toList());
    }

    /** Returns the first item of each list, then the second, and so on. */
    static <T> List<T> interleaved(List<List<T>> lists) {
        return IntStream.range(0, lists.stream().mapToInt(List::size).max().orElse(0))
                .boxed()
                .flatMap(i ->
                        lists.stream().filter(each -> i < each.size()).map(each -> each.get(i)))
                .toList();
    }

    /**
     * @param path field names and list indexes
     */
    private void visit(List<Object> path, JsonNode value, JsonNode schema) {
        if (value.isObject()) {
            visitFields(path, value, schema);
        } else if (value.isArray() && !value.isEmpty()) {
            visit(with(path, 0), value.get(0), schema.path("items"));
            if (value.size() > 1) {
                removals.add(
                        edit(
                                with(path, value.size() - 1),
                                value.get(value.size() - 1),
                                MissingNode.getInstance()));
            }
        } else {
            otherValue(value, schema).ifPresent(other -> changes.add(edit(path, value, other)));
        }
    }

    private void visitFields(List<Object> path, JsonNode object, JsonNode schema) {
        var declared = schema.path("properties");
        if (!object.path("enabled").asBoolean(true)) { // the other fields rightly have no effect
            changes.add(edit(with(path, "enabled"), BooleanNode.FALSE, BooleanNode.TRUE));
            return;
        }
        for (var field : object.properties()) {
            var name = field.getKey();
            if (!REFERENCE.matcher(name).matches()) {
                visit(
                        with(path, name),
                        field.getValue(),
                        declared.has(name)
                                ? declared.get(name)
                                : schema.path("additionalProperties"));
                if (!schema.isMissingNode()
                        && !Json.strings(schema.path("required")).contains(name)) {
                    removals.add(
                            edit(with(path, name), field.getValue(), MissingNode.getInstance()));
                }
            }
        }
        for (var field : declared.properties()) {
            var name = field.getKey();
            var old = object.path(name);
            PodFields.brokenValue(name, field.getValue())
                    .ifPresent(value -> breakages.add(edit(with(path, name), old, value)));
            if (old.isMissingNode() && path.size() <= MAX_UNSET_DEPTH) {
                PodFields.value(name, field.getValue())
                        .or(() ->
                                REFERENCE.matcher(name).matches()
                                        ? Optional.empty()
                                        : firstValue(field.getValue()))
                        .ifPresent(value -> additions.add(edit(with(path, name), old, value)));
            }
        }
    }

    /** Returns a value for a field that is not set, unless any would be a guess. */
    private static Optional<JsonNode> firstValue(JsonNode schema) {
        var type = Json.text(schema, "type");
        if (schema.has("enum") || (schema.has("default") && !type.equals("string"))) {
            return otherValue(schema.path("default"), schema);
        }
        return switch (type) {
            case "boolean" -> Optional.of(BooleanNode.TRUE);
            case "object" ->
                    Json.text(schema, "additionalProperties", "type").equals("string")
                                    && !schema.path("additionalProperties").has("pattern")
                            ? Optional.of(Json.object().put("explored", "true"))
                            : Optional.empty();
            default -> Optional.empty();
        };
    }

    static Optional<JsonNode> otherValue(JsonNode value, JsonNode schema) {
        if (schema.has("enum")) {
            return schema.get("enum")
                    .valueStream()
                    .filter(each ->
                            !each.equals(value) && !each.isNull() && !each.asString("x").isEmpty())
                    .findFirst();
        }
        if (value.isBoolean()) {
            return Optional.of(BooleanNode.valueOf(!value.asBoolean()));
        }
        if (value.isIntegralNumber() && value.canConvertToInt()) {
            long number = value.asLong();
            return Optional.of(
                    Json.number(
                            number < schema.path("maximum").asLong(Long.MAX_VALUE)
                                    ? number + 1
                                    : number - 1));
        }
        if (!value.isString()) {
            return Optional.empty();
        }
        var number = LAST_NUMBER.matcher(value.asString());
        return Optional.of(
                StringNode.valueOf(
                        number.matches()
                                ? number.group(1)
                                        + (Long.parseLong(number.group(2)) + 1)
                                        + number.group(3)
                                : value.asString() + "2"));
    }

    private static List<Object> with(List<Object> path, Object step) {
        return Stream.concat(path.stream(), Stream.of(step)).toList();
    }

    private FieldEdit edit(List<Object> path, JsonNode before, JsonNode after) {
        var edited = sample.object().deepCopy();
        Json.ensureObject(edited, "spec");
        JsonNode parent = edited;
        for (var step : path.subList(0, path.size() - 1)) {
            parent =
                    step instanceof Integer index ? parent.get(index) : parent.get(step.toString());
        }
        var last = path.getLast();
        if (last instanceof Integer index) {
            var unused =
                    after.isMissingNode()
                            ? ((ArrayNode) parent).remove(index)
                            : ((ArrayNode) parent).set(index, after);
        } else {
            var unused =
                    after.isMissingNode()
                            ? ((ObjectNode) parent).remove(last.toString())
                            : ((ObjectNode) parent).set(last.toString(), after);
        }
        var text =
                path.stream()
                        .map(step -> step instanceof Integer ? "[" + step + "]" : "." + step)
                        .collect(Collectors.joining());
        return new FieldEdit(
                sample, text.substring(1), before, after, new Manifest(sample.source(), edited));
    }
}
