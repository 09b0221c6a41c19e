package dev.kaptan.api.model.status;

import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.status.Status.Details;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Thrown when an API request fails, with the Status to return to the client. Messages and codes
 * match upstream's <a
 * href="https://pkg.go.dev/k8s.io/apimachinery/pkg/api/errors">apimachinery/pkg/api/errors</a>.
 */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Status status;
    private final transient List<String> warnings;
    private final boolean plainText;

    private static final Status UNKNOWN_PATH =
            Status.failure(
                    404,
                    "NotFound",
                    "the server could not find the requested resource",
                    Details.of("", "", "", List.of()));

    private ApiException(Status status) {
        this(status, null, List.of(), false);
    }

    private ApiException(
            Status status, @Nullable Throwable cause, List<String> warnings, boolean plainText) {
        super(status.message(), cause, false, cause != null);
        this.status = status;
        this.warnings = warnings;
        this.plainText = plainText;
    }

    private ApiException(Status status, Throwable cause) {
        this(status, cause, List.of(), false);
    }

    /** Wraps a Status that another component returned. */
    public static ApiException of(Status status) {
        return new ApiException(status);
    }

    public Status status() {
        return status;
    }

    /** Returns the messages for the Warning headers of the response. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns this failure with the warnings of earlier steps of its request. */
    public ApiException afterWarnings(Collection<String> earlier) {
        return earlier.isEmpty()
                ? this
                : new ApiException(
                        status,
                        getCause(),
                        Stream.concat(earlier.stream(), warnings.stream()).distinct().toList(),
                        plainText);
    }

    public int code() {
        return status.code();
    }

    public String reason() {
        return status.reason();
    }

    private static ApiException failure(
            int code, String reason, String message, @Nullable Details details) {
        return new ApiException(Status.failure(code, reason, message, details));
    }

    private static Details details(String group, String resource, String name) {
        return Details.of(group, resource, name, List.of());
    }

    /** Returns a group-qualified resource, such as {@code deployments.apps} or {@code pods}. */
    private static String qualified(String group, String resource) {
        return group.isEmpty() ? resource : resource + "." + group;
    }

    public static ApiException notFound(String group, String resource, String name) {
        return failure(
                404,
                "NotFound",
                qualified(group, resource) + " \"" + name + "\" not found",
                details(group, resource, name));
    }

    /** Creates the 404 error for a path that the server does not serve. */
    public static ApiException unknownPath() {
        return of(UNKNOWN_PATH);
    }

    public boolean isUnknownPath() {
        return status.equals(UNKNOWN_PATH);
    }

    /** Creates the 404 error for a path outside the built-in APIs. It is sent as plain text. */
    public static ApiException noHandler() {
        return new ApiException(UNKNOWN_PATH, null, List.of(), true);
    }

    /** Returns whether the response has upstream's {@code 404 page not found} for a body. */
    public boolean isPlainText() {
        return plainText;
    }

    public static ApiException alreadyExists(String group, String resource, String name) {
        return failure(
                409,
                "AlreadyExists",
                qualified(group, resource) + " \"" + name + "\" already exists",
                details(group, resource, name));
    }

    /** Creates the 409 error for a {@code generateName} whose generated names were all taken. */
    public static ApiException generateNameConflict(String group, String resource, String name) {
        return failure(
                409,
                "AlreadyExists",
                qualified(group, resource)
                        + " \""
                        + name
                        + "\" already exists, the server was not able to generate a unique name for"
                        + " the object",
                details(group, resource, name));
    }

    public static ApiException conflict(
            String group, String resource, String name, String explanation) {
        return failure(
                409,
                "Conflict",
                "Operation cannot be fulfilled on "
                        + qualified(group, resource)
                        + " \""
                        + name
                        + "\": "
                        + explanation,
                details(group, resource, name));
    }

    /** Creates the 409 error for a stale {@code resourceVersion}. */
    public static ApiException staleResourceVersion(String group, String resource, String name) {
        return conflict(
                group,
                resource,
                name,
                "the object has been modified; please apply your changes to the latest version and"
                        + " try again");
    }

    /** Creates the 422 error for an object that fails validation. The message joins all causes. */
    public static ApiException invalid(String group, String kind, String name, List<Cause> causes) {
        String subject = qualified(group, kind) + " \"" + name + "\" is invalid";
        String message = causes.isEmpty() ? subject : subject + ": " + joined(causes);
        return failure(422, "Invalid", message, Details.of(group, kind, name, causes));
    }

    /** Joins field errors like upstream's aggregate error. */
    public static String joined(List<Cause> causes) {
        var texts =
                causes.stream()
                        .map(cause -> cause.field() + ": " + cause.message())
                        .distinct()
                        .toList();
        return texts.size() == 1
                ? texts.getFirst()
                : texts.stream().collect(Collectors.joining(", ", "[", "]"));
    }

    /**
     * Creates the 422 error for a well-formed patch that cannot be applied. An explanation, unless
     * empty, becomes its cause.
     */
    public static ApiException unprocessable(String explanation) {
        var cause = new Cause("UnexpectedServerResponse", explanation, "");
        return failure(
                422,
                "Invalid",
                "the server rejected our request due to an error in our request",
                Details.of("", "", "", explanation.isEmpty() ? List.of() : List.of(cause)));
    }

    public static ApiException badRequest(String message) {
        return failure(400, "BadRequest", message, null);
    }

    public static ApiException unauthorized() {
        return failure(401, "Unauthorized", "Unauthorized", null);
    }

    /**
     * Creates the 403 error for an object that admission rejects, for example {@code pods "x" is
     * forbidden: ...}.
     */
    public static ApiException forbidden(
            String group, String resource, String name, String explanation) {
        String subject = qualified(group, resource);
        String message =
                name.isEmpty()
                        ? subject + " is forbidden: " + explanation
                        : subject + " \"" + name + "\" is forbidden: " + explanation;
        return failure(403, "Forbidden", message, details(group, resource, name));
    }

    /** Returns this error with one cause in its details. */
    public ApiException withCause(Cause cause) {
        var old = Objects.requireNonNull(status.details());
        var details = Details.of(old.group(), old.kind(), old.name(), List.of(cause));
        return of(Status.failure(status.code(), status.reason(), status.message(), details));
    }

    /**
     * Creates the 403 error for an unauthorized resource request.
     *
     * @param explanation the authorizers' reason, which may be empty
     */
    public static ApiException accessDenied(String user, DeniedAccess access, String explanation) {
        String reason = explanation.isEmpty() ? "" : ": " + explanation;
        return forbidden(
                access.group(),
                access.resource(),
                access.name(),
                ForbiddenMessages.ofResource(user, access) + reason);
    }

    /** Creates the 403 error for an unauthorized non-resource request. */
    public static ApiException pathDenied(String user, String verb, String path, String reason) {
        String message =
                "forbidden: "
                        + ForbiddenMessages.ofPath(user, verb, path)
                        + (reason.isEmpty() ? "" : ": " + reason);
        return failure(403, "Forbidden", message, Details.of("", "", "", List.of()));
    }

    /**
     * The attributes of a denied request. {@code subresource}, {@code namespace} and {@code name}
     * may be empty.
     */
    public record DeniedAccess(
            String verb,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name) {
        String describe() {
            String whole = subresource.isEmpty() ? resource : resource + "/" + subresource;
            String scope =
                    namespace.isEmpty()
                            ? " at the cluster scope"
                            : " in the namespace \"" + namespace + "\"";
            return "cannot %s resource \"%s\" in API group \"%s\"%s"
                    .formatted(verb, whole, group, scope);
        }
    }

    /** Creates the 405 error for an HTTP method that the path does not support. */
    public static ApiException methodNotAllowed() {
        return failure(
                405,
                "MethodNotAllowed",
                "the server does not allow this method on the requested resource",
                Details.of("", "", "", List.of()));
    }

    public static ApiException notAcceptable(List<String> accepted) {
        return failure(
                406,
                "NotAcceptable",
                "only the following media types are accepted: " + String.join(", ", accepted),
                null);
    }

    public static ApiException unsupportedMediaType(List<String> accepted) {
        return failure(
                415,
                "UnsupportedMediaType",
                "the body of the request was in an unknown format - accepted media types include: "
                        + String.join(", ", accepted),
                null);
    }

    /** Creates the 410 {@code Expired} error for a resourceVersion that is no longer retained. */
    public static ApiException expired(String message) {
        return failure(410, "Expired", message, null);
    }

    /** Creates the 410 error for a watch that starts before the retained history. */
    public static ApiException tooOldResourceVersion(long requested, long oldest) {
        return expired("too old resource version: " + requested + " (" + oldest + ")");
    }

    /**
     * Creates the 410 error for a continue token whose snapshot has expired.
     *
     * @param next a token that continues the list from the latest state
     */
    public static ApiException continueExpired(String next) {
        return of(
                new Status(
                        Status.FAILURE,
                        "The provided continue parameter is too old to display a consistent list"
                            + " result. You can start a new list without the continue parameter, or"
                            + " use the continue token in this response to retrieve the remainder"
                            + " of the results. Continuing with the provided token results in an"
                            + " inconsistent list - objects that were created, modified, or deleted"
                            + " between the time the first chunk was returned and now may show up"
                            + " in the list.",
                        "Expired",
                        null,
                        410,
                        next));
    }

    public static ApiException requestEntityTooLarge(long limitBytes) {
        return failure(
                413,
                "RequestEntityTooLarge",
                "Request entity too large: limit is " + limitBytes,
                null);
    }

    /** Creates the 413 error for a JSON patch with too many operations. */
    public static ApiException tooManyOperations(int found, int max) {
        return failure(
                413,
                "RequestEntityTooLarge",
                "Request entity too large: The allowed maximum operations in a JSON patch is "
                        + max
                        + ", got "
                        + found,
                null);
    }

    public static ApiException tooManyRequests(String message, int retryAfterSeconds) {
        return failure(429, "TooManyRequests", message, Details.retryAfter(retryAfterSeconds));
    }

    /**
     * Creates the {@code ServerTimeout} error: the operation may or may not have been applied, and
     * the client should retry.
     */
    public static ApiException serverTimeout(
            String group, String resource, String operation, int retryAfterSeconds) {
        return failure(
                500,
                "ServerTimeout",
                "The "
                        + operation
                        + " operation against "
                        + qualified(group, resource)
                        + " could not be completed at this time, please try again.",
                new Details("", group, resource, "", List.of(), retryAfterSeconds));
    }

    /**
     * Creates the 504 error, with a retry delay, for a resourceVersion that is newer than the
     * server's.
     */
    public static ApiException tooLargeResourceVersion(
            long minimum, long current, int retryAfterSeconds) {
        var cause = new Cause("ResourceVersionTooLarge", "Too large resource version", "");
        return failure(
                504,
                "Timeout",
                "Timeout: Too large resource version: " + minimum + ", current: " + current,
                new Details("", "", "", "", List.of(cause), retryAfterSeconds));
    }

    public static ApiException timeout(String message, int retryAfterSeconds) {
        return failure(
                504, "Timeout", "Timeout: " + message, Details.retryAfter(retryAfterSeconds));
    }

    public static ApiException internalError(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        var details = Details.of("", "", "", List.of(new Cause("", text, "")));
        return new ApiException(
                Status.failure(500, "InternalError", "Internal error occurred: " + text, details),
                cause);
    }

    /**
     * Creates the 500 error, with an empty {@code reason}, that upstream returns for an error
     * without a status, such as a write that the store rejects.
     */
    public static ApiException unclassified(String message) {
        return failure(500, "", message, null);
    }

    public static ApiException serviceUnavailable(String message) {
        return failure(503, "ServiceUnavailable", message, null);
    }

    /**
     * Creates the 501 error for an unsupported feature. The message should name the feature and an
     * alternative.
     */
    public static ApiException notImplemented(String message) {
        return failure(501, "NotImplemented", message, null);
    }
}
