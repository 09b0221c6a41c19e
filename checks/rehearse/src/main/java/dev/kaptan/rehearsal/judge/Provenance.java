package dev.kaptan.rehearsal.judge;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where the differences between two versions come from.
 *
 * @param generated the keys of each Secret that get another value whenever the chart is rendered
 * @param ignored the user's values that took effect in the old chart, and that the new one does not
 *     read
 */
public record Provenance(
        Author author, Map<ObjectRef, Set<String>> generated, List<IgnoredValue> ignored) {

    public static final Provenance UNKNOWN = by(Author.UNKNOWN);

    /** Who has made the change. */
    public enum Author {
        /** Only the user's values or own manifests differ. */
        USER,
        /** Only the chart differs. */
        CHART,
        UNKNOWN
    }

    /**
     * @param path such as {@code service.type}, within the subchart
     * @param subchart empty for the chart itself
     * @param fields what it decided in the old chart, such as {@code Service/web spec.type}
     */
    public record IgnoredValue(String path, String subchart, List<String> fields) {}

    public static Provenance by(Author author) {
        return new Provenance(author, Map.of(), List.of());
    }
}
