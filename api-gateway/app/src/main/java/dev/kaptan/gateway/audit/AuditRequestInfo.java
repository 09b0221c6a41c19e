package dev.kaptan.gateway.audit;

import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * The request attributes that an audit event records.
 *
 * @param user null if authentication failed
 * @param uri the path and query as the client sent them
 */
record AuditRequestInfo(
        String auditId,
        @Nullable User user,
        RequestInfo info,
        boolean longRunning,
        String uri,
        String address,
        String userAgent,
        Instant received) {}
