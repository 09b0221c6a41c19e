package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.engine.request.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * The head of a request as the log has it.
 *
 * @param user null where authentication failed
 * @param uri path and query as the client sent them
 */
record Asked(
        String auditId,
        @Nullable User user,
        RequestInfo info,
        boolean longRunning,
        String uri,
        String address,
        String userAgent,
        Instant received) {}
