package dev.kaptan.exploration.property;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A kind that the operator has looked for, and that the cluster does not serve. */
public record MissingKind(String group, String version, String kind) {
    /** The error of client-go's REST mapper, also with quotes that a logger has escaped. */
    private static final Pattern ERROR =
            Pattern.compile(
                    "no matches for kind \\W+(\\w+)\\W+ in version \\W+([a-z0-9.-]+)/(\\w+)");

    /** An operator may look for an optional kind once or twice. */
    private static final int MIN_RETRIES = 5;

    /**
     * Reads an operator's output.
     *
     * @param gaveUp whether the operator has done nothing else, so that one error suffices
     */
    static List<MissingKind> in(String output, boolean gaveUp) {
        return ERROR
                .matcher(output)
                .results()
                .map(each -> new MissingKind(each.group(2), each.group(3), each.group(1)))
                .collect(
                        Collectors.groupingBy(
                                each -> each, LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .filter(each -> gaveUp || each.getValue() >= MIN_RETRIES)
                .map(Map.Entry::getKey)
                .toList();
    }
}
