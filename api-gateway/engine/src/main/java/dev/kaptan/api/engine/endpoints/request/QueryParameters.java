package dev.kaptan.api.engine.endpoints.request;

import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** Decoded query parameters of a request, in the order they came. */
public record QueryParameters(Map<String, List<String>> values) {

    public static final QueryParameters NONE = new QueryParameters(Map.of());

    public QueryParameters {
        values = Map.copyOf(values);
    }

    /** Returns the first value of a parameter, or an empty string if it is absent. */
    public String first(String name) {
        var all = values.getOrDefault(name, List.of());
        return all.isEmpty() ? "" : all.getFirst();
    }

    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** Parses a boolean parameter. It is false if absent, "0" or "false", and true otherwise. */
    public boolean flag(String name) {
        return has(name) && !first(name).equals("0") && !first(name).equalsIgnoreCase("false");
    }

    /** Returns whether a parameter is present, even without a value. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /**
     * Parses an integer parameter. Returns null if it is absent.
     *
     * @throws ApiException BadRequest if it is empty or malformed
     */
    public @Nullable Long number(String name) {
        try {
            return has(name) ? Long.valueOf(first(name)) : null;
        } catch (NumberFormatException e) {
            throw ApiException.badRequest(
                    "strconv.ParseInt: parsing \"" + first(name) + "\": invalid syntax");
        }
    }
}
