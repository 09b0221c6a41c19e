package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.api.engine.authentication.ServiceAccountName;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The impersonation requested by the {@code Impersonate-} headers. Parsing has no side effects.
 *
 * @param user the user to impersonate
 * @param groups the explicitly requested groups
 */
record ImpersonationRequest(User user, List<String> groups) {

    private static final String USER = "Impersonate-User";
    private static final String GROUP = "Impersonate-Group";
    private static final String UID = "Impersonate-Uid";
    private static final String EXTRA = "impersonate-extra-";

    /**
     * Parses the impersonation headers, or returns null if there are none.
     *
     * @param withoutUser creates the error for groups or other attributes without a user
     */
    static @Nullable ImpersonationRequest of(
            Exchange exchange, Supplier<ApiException> withoutUser) {
        var name = exchange.header(USER);
        var groups = exchange.headers(GROUP);
        var uid = exchange.header(UID);
        var extra = extra(exchange);
        if (name == null || name.isEmpty()) {
            if (!groups.isEmpty() || uid != null || !extra.isEmpty()) {
                throw withoutUser.get();
            }
            return null;
        }
        var user = new User(name, uid == null ? "" : uid, withImpliedGroups(name, groups), extra);
        return new ImpersonationRequest(user, groups);
    }

    private static List<String> withImpliedGroups(String name, List<String> given) {
        var groups = new ArrayList<>(given);
        var account = given.isEmpty() ? ServiceAccountName.parse(name) : null;
        if (account != null) {
            groups.addAll(User.serviceAccount(account.namespace(), account.name()).groups());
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
