package dev.kaptan.cluster.intercept;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.plugin.authentication.User;

/**
 * A client of the cluster.
 *
 * @param name the name that faults, the timeline and RBAC reports use
 * @param interceptor sees only this client's requests, before any other interceptor
 */
public record Caller(String name, Role role, User user, RequestInterceptor interceptor) {

    /** The name of the operator in an exploration. */
    public static final String OPERATOR = "operator";

    public enum Role {
        /** Code of the user. Only its requests are intercepted. */
        CLIENT,
        /** The JUnit extension, which creates namespaces and applies manifests. */
        SETUP,
        /** A controller, the scheduler or the nodes. */
        COMPONENT
    }

    public static Caller administrator(String name, Role role) {
        return new Caller(name, role, InMemoryApiServer.ADMINISTRATOR, RequestInterceptor.NONE);
    }
}
