package dev.kaptan.api.model.openapi;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parts of upstream's API that Kaptan does not implement, with reasons. A line that starts with
 * {@code #} or {@code #!} gives the reason for the lines below it. Each of those lists a type with
 * its ignored fields ({@code *} for all) or a resource with its unserved operations.
 *
 * @param entries reason numbers by type and field, or by resource and verb
 */
record UnsupportedApiList(List<String> reasons, Map<String, Integer> entries) {

    static UnsupportedApiList parse(List<String> lines) {
        var reasons = new ArrayList<String>();
        var entries = new HashMap<String, Integer>();
        for (var line : lines) {
            if (line.startsWith("#")) {
                reasons.add(line.replaceFirst("#!?", "").strip());
            } else {
                var words = line.split(" ");
                int names = line.contains("/") || line.startsWith("v1 ") ? 2 : 1;
                var what = String.join(" ", Arrays.asList(words).subList(0, names));
                for (int i = names; i < words.length; i++) {
                    entries.put(what + " " + words[i], reasons.size());
                }
            }
        }
        return new UnsupportedApiList(reasons, entries);
    }

    /** Returns the 1-based number of the reason, or null if the field or operation is supported. */
    @Nullable Integer reason(String of, String part) {
        var all = entries.get(of + " *");
        return all == null ? entries.get(of + " " + part) : all;
    }
}
