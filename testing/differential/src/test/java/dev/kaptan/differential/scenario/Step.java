package dev.kaptan.differential.scenario;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One action of a scenario, written {@code VERB TEMPLATE NAMES [OPTION=VALUE...]} with an optional
 * body.
 *
 * @param names object names, or one pattern with {@code *}
 */
record Step(
        String text,
        String verb,
        Template template,
        List<String> names,
        Map<String, String> options,
        JsonNode body) {
    private static final Set<String> RUNNER_OPTIONS =
            Set.of("wait", "count", "phase", "code", "busy");

    static Step parse(JsonNode step) {
        var text = step.isObject() ? step.propertyNames().iterator().next() : step.asString();
        var words = List.of(text.split(" "));
        var options = new TreeMap<String, String>();
        for (var word : words.subList(3, words.size())) {
            var option = word.split("=", 2);
            options.put(option[0], option[1]);
        }
        return new Step(
                text,
                words.get(0),
                Template.named(words.get(1)),
                List.of(words.get(2).split(",")),
                options,
                step.isObject() ? step.get(text) : Json.object());
    }

    /** Returns the time that has to pass before the outcome is compared. */
    Duration waitTime() {
        return Duration.parse("PT" + options.getOrDefault("wait", "0s"));
    }

    /** Returns the most objects that a pattern selects. */
    long count() {
        return options.containsKey("count") ? Long.parseLong(options.get("count")) : Long.MAX_VALUE;
    }

    /** Returns whether the scenario's author expects this response. */
    boolean expects(Response response) {
        return options.containsKey("code")
                ? options.get("code").equals(String.valueOf(response.code()))
                : response.isSuccess();
    }

    /** Returns the options that are meant for the API server, as a query. */
    String query() {
        return options.entrySet().stream()
                .filter(option -> !RUNNER_OPTIONS.contains(option.getKey()))
                .map(option -> option.getKey() + "=" + option.getValue())
                .collect(Collectors.joining("&", "?", ""));
    }
}
