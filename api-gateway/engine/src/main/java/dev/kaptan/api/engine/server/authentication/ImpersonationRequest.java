package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.api.engine.authorization.ImpersonationPermissions;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The impersonation requested by the {@code Impersonate-} headers. Parsing has no side effects.
 *
 * @param user the user to impersonate
 * @param requiredPermissions the {@code impersonate} permissions that the caller needs
 */
public record ImpersonationRequest(User user, List<RequestInfo> requiredPermissions) {

    private static final String USER = "Impersonate-User";
    private static final String GROUP = "Impersonate-Group";
    private static final String UID = "Impersonate-Uid";
    private static final String EXTRA = "impersonate-extra-";
    private static final String SERVICE_ACCOUNT = "system:serviceaccount:";

    /**
     * Parses the impersonation headers, or returns null if there are none.
     *
     * @throws ApiException if groups or other attributes are given without a user
     */
    public static @Nullable ImpersonationRequest of(Exchange exchange) {
        var name = exchange.header(USER);
        var groups = exchange.headers(GROUP);
        var uid = exchange.header(UID);
        var extra = extra(exchange);
        if (name == null || name.isEmpty()) {
            if (!groups.isEmpty() || uid != null || !extra.isEmpty()) {
                throw ApiException.internalError(
                        new IllegalArgumentException(
                                "requested groups, uid or extra without impersonating a user"));
            }
            return null;
        }
        var user = new User(name, uid == null ? "" : uid, withImpliedGroups(name, groups), extra);
        return new ImpersonationRequest(user, ImpersonationPermissions.of(user, groups));
    }

    private static List<String> withImpliedGroups(String name, List<String> given) {
        var groups = new ArrayList<>(given);
        var parts = name.split(":", -1);
        if (given.isEmpty() && name.startsWith(SERVICE_ACCOUNT) && parts.length == 4) {
            groups.addAll(User.serviceAccount(parts[2], parts[3]).groups());
        }
        if (name.equals(User.ANONYMOUS)) {
            if (!groups.contains(User.UNAUTHENTICATED_GROUP)) {
                groups.add(User.UNAUTHENTICATED_GROUP);
            }
        } else if (!groups.contains(User.AUTHENTICATED_GROUP)
                && !groups.contains(User.UNAUTHENTICATED_GROUP)) {
            groups.add(User.AUTHENTICATED_GROUP);
        }
        return groups;
    }

    private static Map<String, List<String>> extra(Exchange exchange) {
        Map<String, List<String>> extra = new LinkedHashMap<>();
        for (var header : exchange.headerNames()) {
            if (header.regionMatches(true, 0, EXTRA, 0, EXTRA.length())) {
                var key = header.toLowerCase(Locale.ROOT);
                extra.put(unescaped(key.substring(EXTRA.length())), exchange.headers(header));
            }
        }
        return extra;
    }

    /** Decodes the percent-encoded key of an {@code Impersonate-Extra-} header. */
    private static String unescaped(String key) {
        try {
            return URLDecoder.decode(key.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return key;
        }
    }
}
