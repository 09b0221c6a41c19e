package dev.kaptan.api.engine.endpoints.loopback;

import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.ArrayList;
import java.util.List;

/** Replaces a connection's user by that of a cluster-issued token or of impersonation headers. */
final class LoopbackAuthenticator {
    private static final String BEARER = "Bearer ";
    private static final String SERVICE_ACCOUNT = "system:serviceaccount:";

    private final TokenAuthenticator tokens;
    private final PermissionChecker permissions;

    LoopbackAuthenticator(TokenAuthenticator tokens, PermissionChecker permissions) {
        this.tokens = tokens;
        this.permissions = permissions;
    }

    /**
     * Returns the effective user.
     *
     * @throws ApiException if the token is unknown or the impersonation is not authorized
     */
    User of(ApiCall call, User peer) {
        var caller = authenticated(call.header("Authorization", ""), peer);
        var name = call.header("Impersonate-User", "");
        if (name.isEmpty()) {
            return caller;
        }
        var requested = call.headers().apply("Impersonate-Group");
        permissions.require(caller, impersonation(name));
        requested.forEach(group -> permissions.require(caller, impersonation("groups", "", group)));
        return User.of(name, groups(name, requested));
    }

    private User authenticated(String authorization, User peer) {
        if (!authorization.startsWith(BEARER)) {
            return peer;
        }
        var token = authorization.substring(BEARER.length()).strip();
        try {
            var identity = tokens.authenticate(token, List.of());
            if (identity != null) {
                return identity.user().authenticated();
            }
        } catch (InvalidTokenException invalid) {
            throw ApiException.unauthorized();
        }
        throw ApiException.unauthorized();
    }

    private static RequestInfo impersonation(String name) {
        var parts = name.split(":", -1);
        return name.startsWith(SERVICE_ACCOUNT) && parts.length == 4
                ? impersonation("serviceaccounts", parts[2], parts[3])
                : impersonation("users", "", name);
    }

    private static RequestInfo impersonation(String resource, String namespace, String name) {
        return new RequestInfo(true, "impersonate", "", "", "", namespace, resource, "", name);
    }

    /**
     * Returns the groups of an impersonated user. A ServiceAccount gets its standard groups if none
     * are requested.
     */
    private static String[] groups(String name, List<String> requested) {
        var groups = new ArrayList<>(requested);
        var parts = name.split(":", -1);
        if (groups.isEmpty() && name.startsWith(SERVICE_ACCOUNT) && parts.length == 4) {
            groups.add("system:serviceaccounts");
            groups.add("system:serviceaccounts:" + parts[2]);
        }
        groups.add(
                name.equals(User.ANONYMOUS)
                        ? User.UNAUTHENTICATED_GROUP
                        : User.AUTHENTICATED_GROUP);
        return groups.toArray(String[]::new);
    }
}
