package dev.kaptan.api.http;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;

import org.jspecify.annotations.Nullable;

import java.util.Queue;

/**
 * An error response that a test injects.
 *
 * @param method the method of the request to fail
 * @param path the suffix of that request's path
 * @param code the response status, 400 to 599
 */
public record InjectedError(String method, String path, int code) {
    public InjectedError {
        if (code < 400 || code > 599) {
            throw new IllegalArgumentException("code must be 400 to 599, not " + code);
        }
    }

    /** Removes and returns the first injected error that matches the request, or null. */
    static @Nullable InjectedError take(Queue<InjectedError> errors, ApiRequest request) {
        for (var injectedError : errors) {
            if (injectedError.isFor(request) && errors.remove(injectedError)) {
                return injectedError;
            }
        }
        return null;
    }

    private boolean isFor(ApiRequest request) {
        return method.equals(request.method()) && request.info().path().endsWith(path);
    }

    /** Returns the error that a client receives for an injected status code. */
    public static ApiException failure(int code) {
        return ApiException.of(
                new Status(Status.FAILURE, "error injected by the test", reason(code), null, code));
    }

    /**
     * Returns upstream's <a href="https://pkg.go.dev/k8s.io/apimachinery/pkg/apis/meta/v1">Status
     * reason</a> for the code.
     */
    private static String reason(int code) {
        return switch (code) {
            case 400 -> "BadRequest";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "NotFound";
            case 409 -> "Conflict";
            case 410 -> "Expired";
            case 422 -> "Invalid";
            case 429 -> "TooManyRequests";
            case 500 -> "InternalError";
            case 503 -> "ServiceUnavailable";
            case 504 -> "Timeout";
            default -> "";
        };
    }
}
