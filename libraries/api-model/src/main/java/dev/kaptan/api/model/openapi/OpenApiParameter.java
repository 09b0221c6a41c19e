package dev.kaptan.api.model.openapi;

import java.util.List;

/**
 * An OpenAPI path or query parameter.
 *
 * @param in {@code path} or {@code query}
 * @param type {@code string}, {@code integer} or {@code boolean}
 */
record OpenApiParameter(String name, String in, String type, String description) {

    static final OpenApiParameter NAME = path("name", "name of the object");
    static final OpenApiParameter NAMESPACE =
            path("namespace", "object name and auth scope, such as for teams and projects");

    private static final OpenApiParameter PRETTY =
            query("pretty", "string", "If 'true', then the output is pretty printed.");
    private static final OpenApiParameter DRY_RUN =
            query("dryRun", "string", "'All' runs all stages and persists nothing.");
    private static final OpenApiParameter FIELD_MANAGER =
            query("fieldManager", "string", "Name of who makes the changes.");
    private static final OpenApiParameter FIELD_VALIDATION =
            query(
                    "fieldValidation",
                    "string",
                    "What happens to unknown and duplicate fields: Ignore, Warn or Strict.");

    /** The parameters shared by all operations on a path. */
    static final List<OpenApiParameter> COMMON = List.of(PRETTY);

    static final List<OpenApiParameter> WRITE = List.of(DRY_RUN, FIELD_MANAGER, FIELD_VALIDATION);

    static final List<OpenApiParameter> PATCH =
            List.of(
                    DRY_RUN,
                    FIELD_MANAGER,
                    FIELD_VALIDATION,
                    query("force", "boolean", "Whether apply takes fields over from others."));

    static final List<OpenApiParameter> DELETE =
            List.of(
                    DRY_RUN,
                    query(
                            "gracePeriodSeconds",
                            "integer",
                            "Seconds before the object is deleted; 0 means at once."),
                    query("orphanDependents", "boolean", "Deprecated: use propagationPolicy."),
                    query(
                            "propagationPolicy",
                            "string",
                            "What happens to dependents: Orphan, Background or Foreground."));

    static final List<OpenApiParameter> LIST =
            List.of(
                    query("allowWatchBookmarks", "boolean", "Whether a watch sends bookmarks."),
                    query("continue", "string", "Token of the previous page of a list."),
                    query("fieldSelector", "string", "Restricts the list by fields."),
                    query("labelSelector", "string", "Restricts the list by labels."),
                    query("limit", "integer", "The most objects that a page may have."),
                    query("resourceVersion", "string", "The version that the answer is based on."),
                    query("resourceVersionMatch", "string", "How resourceVersion is applied."),
                    query("sendInitialEvents", "boolean", "Whether a watch starts with what is."),
                    query("timeoutSeconds", "integer", "How long the call may take."),
                    query("watch", "boolean", "Whether changes are sent as they happen."));

    private static final OpenApiParameter CONTAINER =
            query("container", "string", "The container; the only one by default.");

    static final List<OpenApiParameter> LOG =
            List.of(
                    CONTAINER,
                    query("follow", "boolean", "Whether the stream goes on."),
                    query("limitBytes", "integer", "The most bytes to send."),
                    query("previous", "boolean", "Whether the terminated container is meant."),
                    query("sinceSeconds", "integer", "Only lines of the last seconds."),
                    query("tailLines", "integer", "Only the last lines."),
                    query("timestamps", "boolean", "Whether lines start with their time."));

    static final List<OpenApiParameter> EXEC =
            List.of(
                    query("command", "string", "The command and its arguments, not a shell line."),
                    CONTAINER,
                    query("stderr", "boolean", "Whether stderr is sent."),
                    query("stdin", "boolean", "Whether stdin is taken."),
                    query("stdout", "boolean", "Whether stdout is sent."),
                    query("tty", "boolean", "Whether a terminal is allocated."));

    static OpenApiParameter path(String name, String description) {
        return new OpenApiParameter(name, "path", "string", description);
    }

    static OpenApiParameter query(String name, String type, String description) {
        return new OpenApiParameter(name, "query", type, description);
    }
}
