package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.server.exchange.AuditRecorder;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

/** Applies an audit policy. */
@FunctionalInterface
public interface Auditor {

    Auditor NONE = (exchange, user) -> AuditRecorder.NONE;

    /**
     * Starts to audit a request.
     *
     * @param user null if the request has failed before its user was known
     */
    AuditRecorder begin(Exchange exchange, @Nullable User user);
}
