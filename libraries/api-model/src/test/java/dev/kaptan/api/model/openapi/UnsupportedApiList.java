package dev.kaptan.api.model.openapi;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What Kaptan does not do with upstream's API, and why. A line that begins with {@code #} is the
 * reason for those below it: a type with fields that nothing acts on ({@code *} for all), or a
 * resource with operations that are not served.
 *
 * @param entries numbers of reasons by type and field, or by resource and verb
 */
record UnsupportedApiList(List<String> reasons, Map<String, Integer> entries) {

    static UnsupportedApiList parse(List<String> lines) {
        var reasons = new ArrayList<String>();
        var entries = new HashMap<String, Integer>();
        for (var line : lines) {
            if (line.startsWith("#")) {
                reasons.add(line.substring(1).strip());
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

    /** The number of the reason, from 1 on; null where it is served, or acts. */
    @Nullable Integer reason(String of, String part) {
        var all = entries.get(of + " *");
        return all == null ? entries.get(of + " " + part) : all;
    }
}
