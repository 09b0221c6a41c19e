package dev.kaptan.observation.state;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.timeline.TimelineEntry;

import tools.jackson.databind.JsonNode;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The names with a random part in a run. Thread-safe. */
public final class GeneratedNames {

    /** kuttl and Chainsaw make up a namespace for each test case. */
    private static final Pattern TEST_NAMESPACE =
            Pattern.compile("(kuttl|chainsaw)(-[a-z0-9]+){2,3}");

    private final Variation variation;

    /** The masked form of each name. A name that contains another one is replaced first. */
    private final Map<String, String> masked =
            new TreeMap<>(
                    Comparator.comparingInt(String::length)
                            .reversed()
                            .thenComparing(Comparator.naturalOrder()));

    public GeneratedNames(Variation variation) {
        this.variation = variation;
    }

    /** Returns the name of an object, which need not exist yet, without its random part. */
    public String stable(String name) {
        return variation.withoutRandomParts(mask(name)).replace("*", "");
    }

    /** Replaces the random part of every name in a text by an asterisk. */
    synchronized String mask(String text) {
        var result = text;
        for (var each : masked.entrySet()) {
            result = result.replace(each.getKey(), each.getValue());
        }
        return result;
    }

    /**
     * Learns the names of the objects that some entries create.
     *
     * @return whether the operator has made one up, which it may have mentioned earlier
     */
    public synchronized boolean add(List<TimelineEntry> entries) {
        boolean madeUp = false;
        for (var entry : entries) {
            if (entry instanceof TimelineEntry.Write write
                    && write.isCreation()
                    && !FinalStateReader.isCrd(write)) {
                madeUp |= add(write.object());
            }
        }
        return madeUp;
    }

    /** StatefulSet Pods have a generateName too, but their names end in an ordinal. */
    private boolean add(JsonNode object) {
        var prefix = Json.text(object, "metadata", "generateName");
        var name = Json.text(object, "metadata", "name");
        var ofTest = TEST_NAMESPACE.matcher(name);
        if (ofTest.matches() && Json.text(object, "kind").equals("Namespace")) {
            masked.put(name, ofTest.group(1) + "-*");
        } else if (!prefix.isEmpty() && !name.matches(Pattern.quote(prefix) + "\\d{1,4}")) {
            masked.put(name, prefix + "*");
        } else if (!variation.withoutRandomParts(name).equals(name)) {
            masked.put(name, variation.withoutRandomParts(name));
            return true;
        }
        return false;
    }
}
