package dev.kaptan.api.engine.rest.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;

import java.util.List;
import java.util.regex.Pattern;

/** Determines the field manager name of a request. */
final class FieldManagerName {

    private static final int MAX_BYTES = 128;
    private static final Pattern UNPRINTABLE = Pattern.compile("[^\\x20-\\x7e]");

    private FieldManagerName() {}

    /**
     * Returns the client's {@code fieldManager}, or else the program name in its User-Agent.
     *
     * @throws ApiException Invalid if the name is too long
     */
    static String of(ApiRequest request) {
        String given = request.query().first("fieldManager");
        if (given.getBytes(UTF_8).length > MAX_BYTES) {
            throw invalid(
                    request,
                    "fieldManager",
                    "FieldValueTooLong",
                    "Too long: may not be more than " + MAX_BYTES + " bytes");
        }
        return given.isEmpty() ? program(request.userAgent()) : given;
    }

    private static String program(String userAgent) {
        int slash = userAgent.indexOf('/');
        String name = slash < 0 ? userAgent : userAgent.substring(0, slash);
        String printable = UNPRINTABLE.matcher(name).replaceAll("");
        String shown = printable.isBlank() ? "unknown" : printable;
        return shown.substring(0, Math.min(shown.length(), MAX_BYTES));
    }

    /** Returns the error for an invalid write option, in upstream's format. */
    static ApiException invalid(ApiRequest request, String field, String reason, String message) {
        String options =
                switch (request.info().verb()) {
                    case "create" -> "CreateOptions";
                    case "update" -> "UpdateOptions";
                    default -> "PatchOptions";
                };
        return ApiException.invalid(
                "meta.k8s.io", options, "", List.of(new Cause(reason, message, field)));
    }
}
