package dev.kaptan.api.engine.rest.read;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.cache.ObjectSelection;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The validated options of a list or watch; <a
 * href="https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions">Resource
 * versions</a> explains the combinations.
 *
 * @param revision the resourceVersion, null if unset
 * @param limit 0 for all
 * @param timeoutSeconds 0 if unset
 * @param sendInitialEvents null if unset
 */
public record ListOptions(
        ObjectSelection selection,
        @Nullable Long revision,
        ResourceVersionMatch match,
        int limit,
        String continueToken,
        long timeoutSeconds,
        boolean bookmarks,
        @Nullable Boolean sendInitialEvents) {

    /** The {@code resourceVersionMatch} parameter. */
    public enum ResourceVersionMatch {
        UNSET,
        EXACT,
        NOT_OLDER_THAN
    }

    /**
     * Parses the options of a list.
     *
     * @throws ApiException BadRequest or Invalid, with upstream's messages
     */
    public static ListOptions forList(
            ServedResource resource, RequestInfo info, QueryParameters query) {
        ListOptions options = parse(resource, info, query);
        options.requireListRules();
        return options.fromCache() ? options.withoutLimit() : options;
    }

    /**
     * Returns whether resourceVersion is 0. Such lists are not paginated, like those from
     * upstream's watch cache.
     */
    private boolean fromCache() {
        return revision != null && revision == 0;
    }

    private ListOptions withoutLimit() {
        return new ListOptions(
                selection,
                revision,
                match,
                0,
                continueToken,
                timeoutSeconds,
                bookmarks,
                sendInitialEvents);
    }

    /**
     * Parses the options of a watch.
     *
     * @throws ApiException BadRequest or Invalid, with upstream's messages
     */
    public static ListOptions forWatch(
            ServedResource resource, RequestInfo info, QueryParameters query) {
        ListOptions options = parse(resource, info, query);
        options.requireWatchRules();
        return options;
    }

    private static ListOptions parse(
            ServedResource resource, RequestInfo info, QueryParameters query) {
        ResourceVersionMatch match = match(query.first("resourceVersionMatch"));
        return new ListOptions(
                selection(resource, info, query),
                revision(query.first("resourceVersion")),
                match,
                Math.clamp(number(query, "limit"), 0, Integer.MAX_VALUE),
                query.first("continue"),
                number(query, "timeoutSeconds"),
                query.flag("allowWatchBookmarks"),
                query.has("sendInitialEvents") ? query.flag("sendInitialEvents") : null);
    }

    private static ObjectSelection selection(
            ServedResource resource, RequestInfo info, QueryParameters query) {
        try {
            var labels = LabelSelector.parse(query.first("labelSelector"));
            var fields = FieldSelector.parse(query.first("fieldSelector"), resource.kind());
            if (!info.name().isEmpty()) {
                fields = fields.withRequirement("metadata.name", info.name());
            }
            return resource.selection(info.namespace(), labels, fields);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static long number(QueryParameters query, String name) {
        return Math.max(0, Objects.requireNonNullElse(query.number(name), 0L));
    }

    private static @Nullable Long revision(String text) {
        if (text.isEmpty()) {
            return null;
        }
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest(
                    "invalid resource version: resourceVersion: Invalid value: \"%s\":"
                                    .formatted(text)
                            + " strconv.ParseUint: parsing \"%s\": invalid syntax".formatted(text));
        }
    }

    private static ResourceVersionMatch match(String text) {
        return switch (text) {
            case "" -> ResourceVersionMatch.UNSET;
            case "Exact" -> ResourceVersionMatch.EXACT;
            case "NotOlderThan" -> ResourceVersionMatch.NOT_OLDER_THAN;
            default ->
                    throw invalid(
                            "resourceVersionMatch",
                            "FieldValueNotSupported",
                            "Unsupported value: \""
                                    + text
                                    + "\": supported values: \"Exact\", \"NotOlderThan\", \"\"");
        };
    }

    private static ApiException forbidden(String field, String explanation) {
        return invalid(field, "FieldValueForbidden", "Forbidden: " + explanation);
    }

    private static ApiException invalid(String field, String reason, String message) {
        return ApiException.invalid(
                "meta.k8s.io", "ListOptions", "", List.of(new Cause(reason, message, field)));
    }

    private void requireListRules() {
        if (sendInitialEvents != null) {
            throw forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list");
        }
        if (match == ResourceVersionMatch.UNSET) {
            if (!continueToken.isEmpty() && revision != null && revision != 0) {
                throw ApiException.badRequest(
                        "specifying resource version is not allowed when using continue");
            }
            return;
        }
        if (!continueToken.isEmpty()) {
            throw forbidden(
                    "resourceVersionMatch",
                    "resourceVersionMatch is forbidden when continue is provided");
        }
        if (revision == null) {
            throw forbidden(
                    "resourceVersionMatch",
                    "resourceVersionMatch is forbidden unless resourceVersion is provided");
        }
        if (match == ResourceVersionMatch.EXACT && revision == 0) {
            throw forbidden(
                    "resourceVersionMatch",
                    "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"");
        }
    }

    private void requireWatchRules() {
        var causes = new ArrayList<Cause>();
        if (sendInitialEvents != null && match != ResourceVersionMatch.NOT_OLDER_THAN) {
            causes.add(
                    forbiddenMatch(
                            "sendInitialEvents requires setting resourceVersionMatch to"
                                    + " NotOlderThan"));
        }
        if (sendInitialEvents == null && match != ResourceVersionMatch.UNSET) {
            causes.add(
                    forbiddenMatch(
                            "resourceVersionMatch is forbidden for watch unless sendInitialEvents"
                                    + " is provided"));
        }
        if (match == ResourceVersionMatch.EXACT) {
            causes.add(
                    new Cause(
                            "FieldValueNotSupported",
                            "Unsupported value: \"Exact\": supported values: \"NotOlderThan\"",
                            "resourceVersionMatch"));
        }
        if (!continueToken.isEmpty()) {
            causes.add(
                    forbiddenMatch("resourceVersionMatch is forbidden when continue is provided"));
        }
        if (!causes.isEmpty()) {
            throw ApiException.invalid("meta.k8s.io", "ListOptions", "", causes);
        }
    }

    private static Cause forbiddenMatch(String explanation) {
        return new Cause(
                "FieldValueForbidden", "Forbidden: " + explanation, "resourceVersionMatch");
    }
}
