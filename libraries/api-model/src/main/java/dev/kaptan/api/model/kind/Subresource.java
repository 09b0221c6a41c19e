package dev.kaptan.api.model.kind;

import java.util.List;

/**
 * A subresource such as {@code pods/log}.
 *
 * @param name for example {@code status}, {@code scale} or {@code log}
 * @param group the API group of {@code kind}; empty for the core group or the parent resource's
 *     group
 * @param version the API version of {@code kind}
 * @param kind the request and response kind that discovery lists
 * @param verbs any of {@code get}, {@code patch}, {@code update} and {@code create}
 * @param scale the field paths of the {@code scale} subresource; null for others
 */
public record Subresource(
        String name,
        String group,
        String version,
        String kind,
        List<String> verbs,
        @org.jspecify.annotations.Nullable ScalePaths scale) {

    public Subresource {
        verbs = List.copyOf(verbs);
    }

    /**
     * The fields that the {@code scale} subresource uses, as dotted paths without a leading dot.
     *
     * @param selector the path of a LabelSelector, a label map or a selector string; empty if there
     *     is none
     */
    public record ScalePaths(String specReplicas, String statusReplicas, String selector) {}
}
