package dev.kaptan.api.engine.endpoints.loopback;

import dev.kaptan.api.engine.authentication.TokenAuthenticator;
import dev.kaptan.api.engine.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.status.ApiException;
import com.sun.net.httpserver.Headers;


import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Authenticates requests as {@code kubectl proxy} does: without a token the caller is the
 * administrator. Tokens that the cluster issued and impersonation make another user of it.
 */
final class LoopbackAuthenticator {
    private static final String BEARER = "Bearer ";
    private static final String SERVICE_ACCOUNT = "system:serviceaccount:";

    static final User ADMINISTRATOR =
            User.of("kubernetes-admin", User.MASTERS_GROUP, User.AUTHENTICATED_GROUP);

    private final TokenAuthenticator tokens;
    private final PermissionChecker permissions;

    LoopbackAuthenticator(TokenAuthenticator tokens, PermissionChecker permissions) {
        this.tokens = tokens;
        this.permissions = permissions;
    }

    /**
     * The user to act as.
     *
     * @throws ApiException for an unknown token, or an impersonation that no role allows
     */
    User of(Headers headers) {
        var caller = authenticated(headers.getFirst("Authorization"));
        var name = headers.getFirst("Impersonate-User");
        if (name == null || name.isEmpty()) {
            return caller;
        }
        var asked = headers.getOrDefault("Impersonate-Group", List.of());
        permissions.require(caller, impersonation(name));
        asked.forEach(group -> permissions.require(caller, impersonation("groups", "", group)));
        return User.of(name, groups(name, asked));
    }

    private User authenticated(@Nullable String authorization) {
        if (authorization == null || !authorization.startsWith(BEARER)) {
            return ADMINISTRATOR;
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

    /** Those that a token of the user would give, where none are asked for. */
    private static String[] groups(String name, List<String> asked) {
        var groups = new ArrayList<>(asked);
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
