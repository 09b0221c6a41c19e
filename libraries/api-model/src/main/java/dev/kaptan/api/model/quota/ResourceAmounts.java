package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Quantities by resource name, like upstream's {@code ResourceList}.
 *
 * @param values sorted by name and never modified
 */
public record ResourceAmounts(SortedMap<String, Quantity> values) {

    public static final ResourceAmounts NONE = new ResourceAmounts(new TreeMap<>());

    public ResourceAmounts {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /**
     * Parses an object such as {@code {"cpu": "100m"}}. An absent object gives an empty result.
     *
     * @throws IllegalArgumentException if a value is not a quantity
     */
    public static ResourceAmounts of(JsonNode list) {
        if (list.isEmpty()) {
            return NONE;
        }
        var values = new TreeMap<String, Quantity>();
        for (var entry : list.properties()) {
            values.put(entry.getKey(), Quantity.parse(entry.getValue().asString("0")));
        }
        return new ResourceAmounts(values);
    }

    /** Returns the same quantity for each of the named resources. */
    public static ResourceAmounts each(Quantity amount, String... names) {
        var values = new TreeMap<String, Quantity>();
        for (String name : names) {
            values.put(name, amount);
        }
        return new ResourceAmounts(values);
    }

    /** Returns a quantity of one for each of the named resources. */
    public static ResourceAmounts one(String... names) {
        return each(Quantity.of(1), names);
    }

    public @Nullable Quantity get(String name) {
        return values.get(name);
    }

    public Set<String> names() {
        return values.keySet();
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    public ResourceAmounts plus(ResourceAmounts other) {
        return merge(other, Quantity::plus);
    }

    /** Returns the larger of the two quantities for each resource. */
    public ResourceAmounts max(ResourceAmounts other) {
        return merge(other, (one, two) -> one.compareTo(two) < 0 ? two : one);
    }

    /** Returns these amounts, overridden by those in {@code others}. */
    public ResourceAmounts with(ResourceAmounts others) {
        return merge(others, (mine, other) -> other);
    }

    private ResourceAmounts merge(ResourceAmounts other, BinaryOperator<Quantity> both) {
        if (other.isEmpty()) {
            return this;
        }
        var merged = new TreeMap<>(values);
        other.values.forEach((name, amount) -> merged.merge(name, amount, both));
        return new ResourceAmounts(merged);
    }

    /**
     * Subtracts per resource, with a floor of 0. Resources that only {@code other} has are ignored.
     */
    public ResourceAmounts minus(ResourceAmounts other) {
        var left = new TreeMap<>(values);
        left.replaceAll((name, amount) -> {
            Quantity rest = amount.minus(other.values.getOrDefault(name, Quantity.ZERO));
            return rest.signum() < 0 ? Quantity.ZERO : rest;
        });
        return new ResourceAmounts(left);
    }

    public ResourceAmounts filter(Predicate<String> names) {
        var kept = new TreeMap<>(values);
        kept.keySet().removeIf(names.negate());
        return new ResourceAmounts(kept);
    }

    public ResourceAmounts withoutZeros() {
        var kept = new TreeMap<>(values);
        kept.values().removeIf(amount -> amount.signum() == 0);
        return new ResourceAmounts(kept);
    }

    /**
     * Returns the resources whose amount exceeds the one in {@code bounds}, ignoring those that it
     * lacks.
     */
    public Set<String> exceeding(ResourceAmounts bounds) {
        var names = new TreeSet<String>();
        values.forEach((name, amount) -> {
            Quantity bound = bounds.get(name);
            if (bound != null && amount.compareTo(bound) > 0) {
                names.add(name);
            }
        });
        return names;
    }

    public ObjectNode toJson() {
        ObjectNode json = Json.object();
        values.forEach((name, amount) -> json.put(name, amount.toString()));
        return json;
    }

    /** Formats as {@code cpu=100m,pods=1}, like upstream's messages. */
    @Override
    public String toString() {
        return values.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining(","));
    }
}
