package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authorization.ImpersonationPermissions;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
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
record ImpersonationRequest(User user, List<RequestInfo> requiredPermissions) {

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
    static @Nullable ImpersonationRequest of(HttpServletRequest request) {
        var name = request.getHeader(USER);
        var groups = values(request, GROUP);
        var uid = request.getHeader(UID);
        var extra = extra(request);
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
        if (given.isEmpty() && name.startsWith(SERVICE_ACCOUNT)) {
            groups.add("system:serviceaccounts");
            groups.add("system:serviceaccounts:" + name.split(":", -1)[2]);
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

    private static Map<String, List<String>> extra(HttpServletRequest request) {
        Map<String, List<String>> extra = new LinkedHashMap<>();
        for (var header : Collections.list(request.getHeaderNames())) {
            var key = header.toLowerCase(Locale.ROOT);
            if (key.startsWith(EXTRA)) {
                extra.put(unescaped(key.substring(EXTRA.length())), values(request, header));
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

    private static List<String> values(HttpServletRequest request, String header) {
        return Collections.list(request.getHeaders(header));
    }
}
