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
 * Amounts by the name of their resource; upstream's {@code ResourceList}.
 *
 * @param values sorted by name, never changed
 */
public record ResourceAmounts(SortedMap<String, Quantity> values) {

    public static final ResourceAmounts NONE = new ResourceAmounts(new TreeMap<>());

    public ResourceAmounts {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /**
     * Reads an object such as {@code {"cpu": "100m"}}; a missing node has no amounts.
     *
     * @throws IllegalArgumentException where a value is no quantity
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

    /** The same amount of several resources. */
    public static ResourceAmounts each(Quantity amount, String... names) {
        var values = new TreeMap<String, Quantity>();
        for (String name : names) {
            values.put(name, amount);
        }
        return new ResourceAmounts(values);
    }

    /** One of each resource. */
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

    /** The larger of both amounts of each resource. */
    public ResourceAmounts max(ResourceAmounts other) {
        return merge(other, (one, two) -> one.compareTo(two) < 0 ? two : one);
    }

    /** These amounts, with those of {@code others} in place of the ones of the same name. */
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
     * What is left of each resource, at least 0; resources of the other side alone are left out.
     */
    public ResourceAmounts minus(ResourceAmounts other) {
        var left = new TreeMap<>(values);
        left.replaceAll((name, amount) -> {
            Quantity rest = amount.minus(other.values.getOrDefault(name, Quantity.ZERO));
            return rest.signum() < 0 ? Quantity.ZERO : rest;
        });
        return new ResourceAmounts(left);
    }

    public ResourceAmounts only(Predicate<String> names) {
        var kept = new TreeMap<>(values);
        kept.keySet().removeIf(names.negate());
        return new ResourceAmounts(kept);
    }

    public ResourceAmounts withoutZeros() {
        var kept = new TreeMap<>(values);
        kept.values().removeIf(amount -> amount.signum() == 0);
        return new ResourceAmounts(kept);
    }

    /** Names of resources of which there is more here than there; what is not there is no bound. */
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

    /** {@code cpu=100m,pods=1}, as upstream shows it to clients. */
    @Override
    public String toString() {
        return values.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining(","));
    }
}
