package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The decoded query of a request. An invalid value is a bad request. */
final class QueryParameters {

    private final Map<String, List<String>> values = new HashMap<>();

    /**
     * @param query percent-encoded; null if the request has none
     */
    QueryParameters(@Nullable String query) {
        if (query != null) {
            for (var pair : query.split("&", -1)) {
                var parts = pair.split("=", 2);
                values.computeIfAbsent(decode(parts[0]), name -> new ArrayList<>())
                        .add(parts.length == 1 ? "" : decode(parts[1]));
            }
        }
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw PodOrContainerLookupException.badRequest("the query has an invalid escape");
        }
    }

    List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    @Nullable String first(String name) {
        return all(name).isEmpty() ? null : all(name).getFirst();
    }

    /** Returns false if the parameter is absent or empty. */
    boolean flag(String name) {
        var value = Objects.requireNonNullElse(first(name), "");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "1", "yes", "on" -> true;
            case "false", "0", "no", "off", "" -> false;
            default -> throw invalid(name, value, "true or false");
        };
    }

    /** Returns null if the parameter is absent or empty. */
    @Nullable Long number(String name) {
        var value = Objects.requireNonNullElse(first(name), "");
        try {
            return value.isEmpty() ? null : Long.valueOf(value);
        } catch (NumberFormatException e) {
            throw invalid(name, value, "a number");
        }
    }

    private static PodOrContainerLookupException invalid(
            String name, String value, String expected) {
        return PodOrContainerLookupException.badRequest(
                "%s '%s' is not %s".formatted(name, value, expected));
    }
}
