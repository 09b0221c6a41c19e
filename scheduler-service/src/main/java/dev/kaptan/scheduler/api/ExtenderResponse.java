package dev.kaptan.scheduler.api;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The response of an extender. Field names are case-insensitive, as in upstream's decoder.
 *
 * @param body the parsed JSON
 */
record ExtenderResponse(@Nullable Object body) {

    private static Map<String, Object> fields(@Nullable Object value) {
        var fields = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, each) -> {
                if (each != null) {
                    fields.put(String.valueOf(name), each);
                }
            });
        }
        return fields;
    }

    String text(String name) {
        return String.valueOf(fields(body).getOrDefault(name, ""));
    }

    /**
     * Returns a field of the response as a map of strings. Its keys keep their case, because they
     * are Node names.
     */
    Map<String, String> stringMap(String name) {
        var texts = new HashMap<String, String>();
        if (fields(body).get(name) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> texts.put(String.valueOf(key), String.valueOf(value)));
        }
        return texts;
    }

    /** Returns the Nodes that passed the filter, from {@code NodeNames} or {@code Nodes}. */
    Set<String> keptNodes() {
        var kept = new HashSet<String>();
        var response = fields(body);
        if (response.get("NodeNames") instanceof List<?> names) {
            names.forEach(name -> kept.add(String.valueOf(name)));
        } else if (fields(response.get("Nodes")).get("items") instanceof List<?> items) {
            items.forEach(item ->
                    kept.add(
                            String.valueOf(
                                    fields(fields(item).get("metadata"))
                                            .getOrDefault("name", ""))));
        }
        return kept;
    }

    /** Returns the scores from a list of {@code Host} and {@code Score} entries. */
    Map<String, Long> scores() {
        var scores = new HashMap<String, Long>();
        if (body instanceof List<?> list) {
            for (var item : list) {
                var entry = fields(item);
                if (entry.get("Score") instanceof Number score) {
                    scores.put(String.valueOf(entry.getOrDefault("Host", "")), score.longValue());
                }
            }
        }
        return scores;
    }

    /**
     * The victims that an extender chose on one Node.
     *
     * @param pdbViolations the number of PodDisruptionBudget violations
     */
    record Victims(List<String> uids, int pdbViolations) {}

    /** Returns {@code NodeNameToMetaVictims}, keyed by Node name. */
    Map<String, Victims> victims() {
        var victims = new HashMap<String, Victims>();
        if (fields(body).get("NodeNameToMetaVictims") instanceof Map<?, ?> map) {
            map.forEach((node, each) -> victims.put(String.valueOf(node), victims(fields(each))));
        }
        return victims;
    }

    private static Victims victims(Map<String, Object> entry) {
        List<?> pods = entry.get("Pods") instanceof List<?> list ? list : List.of();
        return new Victims(
                pods.stream()
                        .map(pod -> String.valueOf(fields(pod).get("UID")))
                        .distinct()
                        .toList(),
                entry.get("NumPDBViolations") instanceof Number broken ? broken.intValue() : 0);
    }
}
