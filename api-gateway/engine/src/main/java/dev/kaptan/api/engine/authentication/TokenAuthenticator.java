package dev.kaptan.api.engine.authentication;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Authenticates bearer tokens. An authenticator returns null for a kind of token that it does not
 * know, so that the next one can try.
 */
@FunctionalInterface
public interface TokenAuthenticator {

    /**
     * Verifies a token.
     *
     * @param audiences the token must be meant for at least one of these; if empty, for this API
     *     server
     * @return null if this authenticator does not know the kind of token
     * @throws InvalidTokenException if it knows the kind and the token is invalid
     */
    @Nullable Identity authenticate(String token, List<String> audiences);

    /** Tries the authenticators in order until one recognizes the kind of token. */
    static TokenAuthenticator union(List<TokenAuthenticator> members) {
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
    static TokenAuthenticator withAudience(String audience, TokenAuthenticator agnostic) {
        return (token, audiences) -> {
            Identity identity =
                    audiences.isEmpty() || audiences.contains(audience)
                            ? agnostic.authenticate(token, audiences)
                            : null;
            return identity == null ? null : new Identity(identity.user(), List.of(audience));
        };
    }

    /**
     * The user of a token.
     *
     * @param audiences the requested audiences that the token is meant for
     */
    record Identity(User user, List<String> audiences) {
        public Identity {
            audiences = List.copyOf(audiences);
        }
    }

    /** Thrown when a token is forged, expired or bound to a deleted object. */
    final class InvalidTokenException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public InvalidTokenException(String message) {
            super(message, null, false, false);
        }
    }
}
