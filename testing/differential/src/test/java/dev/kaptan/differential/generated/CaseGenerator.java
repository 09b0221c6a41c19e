package dev.kaptan.differential.generated;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.generated.Schemas.Type;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates the cases of examples from the schemas. Every field of every object in an example is
 * varied. An object that the example lacks is added with its required fields and varied too, but
 * only in the first example that could have it.
 */
final class CaseGenerator {
    private static final JsonNode ABSENT = Json.object().missingNode();
    private static final JsonNode NULL = Json.object().nullNode();
    private static final Set<String> SKIPPED =
            Set.of("/apiVersion", "/kind", "/metadata/managedFields");

    private final Schemas schemas;
    private final FieldValues values;
    private final Set<String> explored = new HashSet<>();

    /**
     * An object in an example.
     *
     * @param additions the edits that add it and its parents; empty if the example has it
     */
    private record Place(String pointer, Type type, JsonNode value, List<Edit> additions) {}

    /** One value of one field, after the edits that add its parents. */
    private record Variation(List<Edit> edits, boolean isPlausible) {
        String pointer() {
            return edits.getLast().pointer();
        }

        boolean isInExample() {
            return edits.size() == 1;
        }

        boolean isBelow(String parent) {
            return (pointer() + "/").startsWith(parent + "/");
        }
    }

    CaseGenerator(Schemas schemas) {
        this.schemas = schemas;
        values = new FieldValues(schemas);
    }

    /**
     * Returns the example's cases, creates first. Each operation starts with the unedited example.
     */
    List<Case> generate(Example example) {
        return generate(example, each -> true);
    }

    /** Returns the cases with plausible or declared values, of which many succeed. */
    List<Case> plausible(Example example) {
        return generate(example, Variation::isPlausible).stream()
                .filter(each -> !each.operation().equals(Case.TABLE))
                .toList();
    }

    private List<Case> generate(Example example, Predicate<Variation> wanted) {
        var object = example.object();
        if (!example.status().isMissingNode()) {
            object.set("status", example.status());
        }
        var type = schemas.of(example.apiVersion(), example.kind());
        var variations =
                variations(example, new Place("", type, object, List.of())).stream()
                        .filter(wanted)
                        .toList();
        var cases = new LinkedHashSet<Case>();
        add(
                cases,
                Case.CREATE,
                variations,
                each -> !each.isBelow("/status") || each.isInExample() && each.isPlausible());
        addDeclared(cases, Case.CREATE, example);
        if (!example.isCreateOnly()) {
            addUpdates(cases, example, variations);
        }
        return List.copyOf(cases);
    }

    private void addUpdates(Set<Case> cases, Example example, List<Variation> variations) {
        add(
                cases,
                Case.UPDATE,
                variations,
                each ->
                        each.isBelow("/status")
                                ? each.isInExample() && each.isPlausible()
                                : each.isInExample() || each.isPlausible());
        addDeclared(cases, Case.UPDATE, example);
        var shown = example.status().isMissingNode() ? "" : "/status";
        add(cases, Case.TABLE, variations, each -> each.isBelow(shown) && each.isPlausible());
        if (!example.status().isMissingNode()) {
            addSubresource(cases, example, Case.STATUS, "/status", variations);
        }
        example.declaration()
                .path("subresources")
                .forEachEntry((name, pointer) ->
                        addSubresource(
                                cases,
                                example,
                                name,
                                pointer.asString(),
                                name.equals("scale") ? scaleVariations(example) : variations));
    }

    /** A subresource gets every value of its own fields, and must ignore changes to the others. */
    private void addSubresource(
            Set<Case> cases,
            Example example,
            String name,
            String pointer,
            List<Variation> variations) {
        add(
                cases,
                name,
                variations,
                each ->
                        each.isBelow(pointer)
                                || each.isPlausible() && each.pointer().matches("(/\\w+){1,2}"));
        addDeclared(cases, name, example);
    }

    private List<Variation> scaleVariations(Example example) {
        var scale = Json.parse("{\"metadata\": {}, \"spec\": {\"replicas\": 2}, \"status\": {}}");
        return variations(
                example, new Place("", schemas.of("autoscaling/v1", "Scale"), scale, List.of()));
    }

    private static void add(
            Set<Case> cases,
            String operation,
            List<Variation> variations,
            Predicate<Variation> wanted) {
        cases.add(new Case(operation, List.of()));
        variations.stream()
                .filter(wanted)
                .forEach(each -> cases.add(new Case(operation, each.edits())));
    }

    /** Adds each declared value on its own, and every pair of values of two fields in one group. */
    private static void addDeclared(Set<Case> cases, String operation, Example example) {
        for (var group : example.declaration().path("related")) {
            var edits = new ArrayList<Edit>();
            group.forEachEntry((pointer, choices) ->
                    choices.forEach(value -> edits.add(new Edit(pointer, value))));
            if (edits.getFirst().pointer().startsWith("/status")
                            == List.of(Case.CREATE, Case.UPDATE).contains(operation)
                    || operation.equals("scale")) {
                continue;
            }
            for (int i = 0; i < edits.size(); i++) {
                var first = edits.get(i);
                cases.add(new Case(operation, List.of(first)));
                edits.subList(i, edits.size()).stream()
                        .filter(second -> !second.pointer().equals(first.pointer()))
                        .forEach(second -> cases.add(new Case(operation, List.of(first, second))));
            }
        }
    }

    private List<Variation> variations(Example example, Place place) {
        var variations = new ArrayList<Variation>();
        place.type()
                .properties()
                .forEachEntry((name, schema) -> {
                    var pointer = place.pointer() + "/" + name;
                    if (example.covers(pointer) && !SKIPPED.contains(pointer)) {
                        var field =
                                new Place(
                                        pointer,
                                        schemas.resolve(schema),
                                        place.value().path(name),
                                        place.additions());
                        variations.addAll(vary(field));
                        children(
                                        example.declaration().path("scope").asString(""),
                                        place,
                                        name,
                                        field)
                                .forEach(child -> variations.addAll(variations(example, child)));
                    }
                });
        return variations;
    }

    private List<Variation> vary(Place field) {
        var choices = new ArrayList<>(values.of(field.type(), field.value()));
        int plausible =
                field.type().schema().has("enum") ? field.type().schema().get("enum").size() : 1;
        if (!field.value().isMissingNode()) {
            choices.addAll(List.of(NULL, ABSENT));
        } else if (field.additions().isEmpty()) {
            choices.add(NULL);
        }
        return IntStream.range(0, choices.size())
                .mapToObj(i ->
                        new Variation(
                                append(
                                        field.additions(),
                                        new Edit(field.pointer(), choices.get(i))),
                                i < plausible || choices.get(i).isMissingNode()))
                .toList();
    }

    /** Returns the objects in a field: itself, its elements or its map values. */
    private List<Place> children(String scope, Place parent, String name, Place field) {
        var schema = field.type().schema();
        var element =
                schema.has("items") ? schema.get("items") : schema.get("additionalProperties");
        var type = element == null ? field.type() : schemas.resolve(element);
        if (!type.schema().has("properties")) {
            return List.of();
        }
        boolean isRecursive = type.name().equals(parent.type().name());
        var value = field.value();
        var additions = field.additions();
        if (value.isMissingNode()) {
            if (isRecursive || !explored.add(parent.type().name() + "." + name + " " + scope)) {
                return List.of();
            }
            value = values.sample(field.type());
            additions = append(additions, new Edit(field.pointer(), value));
        }
        return places(new Place(field.pointer(), type, value, additions), element != null);
    }

    private static List<Place> places(Place field, boolean isCollection) {
        if (!isCollection) {
            return List.of(field);
        }
        var keys =
                field.value().isArray()
                        ? IntStream.range(0, field.value().size()).mapToObj(String::valueOf)
                        : field.value().propertyNames().stream();
        return keys.map(key ->
                        new Place(
                                field.pointer() + "/" + key,
                                field.type(),
                                field.value().at("/" + key),
                                field.additions()))
                .toList();
    }

    private static List<Edit> append(List<Edit> edits, Edit last) {
        return Stream.concat(edits.stream(), Stream.of(last)).toList();
    }
}
