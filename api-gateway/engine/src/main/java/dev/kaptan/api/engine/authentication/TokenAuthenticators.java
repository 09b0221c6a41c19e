package dev.kaptan.api.engine.authentication;

import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.service.concurrent.PluginGuard;

import java.util.List;
import java.util.Optional;

/** Combines token authenticators. */
public final class TokenAuthenticators {

    private TokenAuthenticators() {}

    /**
     * Returns the union of the added authenticators. If one rejects a token or fails, the token is
     * invalid unless a later one accepts it, as in upstream's union.
     */
    public static TokenAuthenticator added(Plugins plugins) {
        var all =
                plugins.ofType(TokenAuthenticator.class).stream()
                        .map(each ->
                                guarded(
                                        each,
                                        new ReservedNames(each.name(), each.allowedSystemNames())))
                        .toList();
        return (token, audiences) -> {
            InvalidTokenException first = null;
            for (TokenAuthenticator member : all) {
                try {
                    Identity identity = member.authenticate(token, audiences);
                    if (identity != null) {
                        return identity;
                    }
                } catch (InvalidTokenException e) {
                    first = first == null ? e : first;
                }
            }
            if (first != null) {
                throw first;
            }
            return null;
        };
    }

    /** Runs a user's authenticator under a {@link PluginGuard}, and rejects reserved names. */
    public static TokenAuthenticator guarded(TokenAuthenticator plugin, ReservedNames reserved) {
        var guard =
                new PluginGuard(
                        plugin.name(), plugin.timeout(), InvalidTokenException.class::isInstance);
        return (token, audiences) -> {
            try {
                var identity =
                        guard.call(
                                Integer.toString(token.hashCode()),
                                () -> Optional.ofNullable(plugin.authenticate(token, audiences)));
                identity.map(Identity::user).ifPresent(reserved::check);
                return identity.orElse(null);
            } catch (PluginGuard.PluginException failure) {
                throw new InvalidTokenException(String.valueOf(failure.getMessage()));
            }
        };
    }

    /** Tries the authenticators in order until one recognizes the kind of token. */
    public static TokenAuthenticator union(List<TokenAuthenticator> members) {
        var all = List.copyOf(members);
        return (token, audiences) -> {
            for (TokenAuthenticator member : all) {
                Identity identity = member.authenticate(token, audiences);
                if (identity != null) {
                    return identity;
                }
            }
            return null;
        };
    }

    /**
     * Wraps an authenticator so that its tokens are valid only for this server's audience and fail
     * TokenReviews for other audiences.
     *
     * @param audience this server's audience
     * @param agnostic an authenticator that ignores audiences
     */
    public static TokenAuthenticator withAudience(String audience, TokenAuthenticator agnostic) {
        return (token, audiences) -> {
            Identity identity =
                    audiences.isEmpty() || audiences.contains(audience)
                            ? agnostic.authenticate(token, audiences)
                            : null;
            return identity == null ? null : new Identity(identity.user(), List.of(audience));
        };
    }
}
