package dev.kaptan.api.engine.authentication;

import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;

import java.util.List;

/** Combines token authenticators. */
public final class TokenAuthenticators {

    private TokenAuthenticators() {}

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
