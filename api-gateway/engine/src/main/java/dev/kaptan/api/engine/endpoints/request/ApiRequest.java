package dev.kaptan.api.engine.endpoints.request;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

/**
 * One request to the API server, after authentication. Only {@code user} is trusted.
 *
 * @param method the HTTP method, upper-case
 * @param query decoded query parameters
 * @param accept the Accept header, {@code *}{@code /*} if the client sent none
 * @param contentType the Content-Type header, empty if the client sent none
 * @param userAgent the User-Agent header, empty if the client sent none
 */
public record ApiRequest(
        String method,
        RequestInfo info,
        QueryParameters query,
        String accept,
        String contentType,
        String userAgent,
        User user,
        Body body) {

    /** Returns a copy with a different target and query. */
    public ApiRequest with(RequestInfo otherInfo, QueryParameters otherQuery) {
        return new ApiRequest(
                method, otherInfo, otherQuery, accept, contentType, userAgent, user, body);
    }

    /** The request's body, read at most once and only by verbs that have one. */
    @FunctionalInterface
    public interface Body {

        /**
         * Reads the whole body.
         *
         * @throws dev.kaptan.api.model.status.ApiException {@code RequestEntityTooLarge} over 3 MiB
         */
        byte[] read();
    }
}
