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
            query(
                    "dryRun",
                    "string",
                    "If 'All', the request is validated and admitted but not persisted.");
    private static final OpenApiParameter FIELD_MANAGER =
            query("fieldManager", "string", "The name of the actor that makes the changes.");
    private static final OpenApiParameter FIELD_VALIDATION =
            query(
                    "fieldValidation",
                    "string",
                    "How to handle unknown and duplicate fields: Ignore, Warn or Strict.");

    /** The parameters shared by all operations on a path. */
    static final List<OpenApiParameter> COMMON = List.of(PRETTY);

    static final List<OpenApiParameter> WRITE = List.of(DRY_RUN, FIELD_MANAGER, FIELD_VALIDATION);

    static final List<OpenApiParameter> PATCH =
            List.of(
                    DRY_RUN,
                    FIELD_MANAGER,
                    FIELD_VALIDATION,
                    query("force", "boolean", "Take ownership of conflicting fields on apply."));

    static final List<OpenApiParameter> DELETE =
            List.of(
                    DRY_RUN,
                    query(
                            "gracePeriodSeconds",
                            "integer",
                            "The grace period in seconds; 0 deletes the object immediately."),
                    query("orphanDependents", "boolean", "Deprecated: use propagationPolicy."),
                    query(
                            "propagationPolicy",
                            "string",
                            "How dependents are garbage collected: Orphan, Background or"
                                    + " Foreground."));

    static final List<OpenApiParameter> LIST =
            List.of(
                    query("allowWatchBookmarks", "boolean", "Request BOOKMARK watch events."),
                    query("continue", "string", "The continue token from the previous page."),
                    query("fieldSelector", "string", "Filter objects by their fields."),
                    query("labelSelector", "string", "Filter objects by their labels."),
                    query("limit", "integer", "The maximum number of objects per page."),
                    query(
                            "resourceVersion",
                            "string",
                            "The resource version to list at or watch from."),
                    query(
                            "resourceVersionMatch",
                            "string",
                            "How resourceVersion is matched: Exact or NotOlderThan."),
                    query(
                            "sendInitialEvents",
                            "boolean",
                            "Start a watch with events for existing objects."),
                    query("timeoutSeconds", "integer", "The timeout of the list or watch request."),
                    query("watch", "boolean", "Stream changes as watch events."));

    private static final OpenApiParameter CONTAINER =
            query("container", "string", "The container name; optional if the Pod has only one.");

    static final List<OpenApiParameter> LOG =
            List.of(
                    CONTAINER,
                    query("follow", "boolean", "Stream new log lines."),
                    query("limitBytes", "integer", "The maximum number of bytes to return."),
                    query("previous", "boolean", "Return the previous container's logs."),
                    query("sinceSeconds", "integer", "Return only logs newer than this."),
                    query("tailLines", "integer", "The number of most recent lines to return."),
                    query("timestamps", "boolean", "Prefix each line with its timestamp."));

    static final List<OpenApiParameter> EXEC =
            List.of(
                    query(
                            "command",
                            "string",
                            "The command and its arguments; not run in a shell."),
                    CONTAINER,
                    query("stderr", "boolean", "Stream standard error."),
                    query("stdin", "boolean", "Stream standard input."),
                    query("stdout", "boolean", "Stream standard output."),
                    query("tty", "boolean", "Allocate a TTY."));

    static OpenApiParameter path(String name, String description) {
        return new OpenApiParameter(name, "path", "string", description);
    }

    static OpenApiParameter query(String name, String type, String description) {
        return new OpenApiParameter(name, "query", type, description);
    }
}
