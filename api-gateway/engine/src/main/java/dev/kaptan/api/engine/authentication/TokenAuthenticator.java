package dev.kaptan.api.engine.authentication;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Authenticates bearer tokens. Members of a union return null for unknown kinds of tokens. */
@FunctionalInterface
public interface TokenAuthenticator {

    /**
     * Verifies a token.
     *
     * @param audiences the token must be meant for at least one of them; empty: this API server
     * @return null if this authenticator does not know the kind of token
     * @throws InvalidTokenException if it knows the kind and the token is invalid
     */
    @Nullable Identity authenticate(String token, List<String> audiences);

    /** Asks one after the other until one knows the kind of token. */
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
     * Answers for tokens that name no audience. They are meant for this server alone: another one,
     * which has them reviewed for an audience of its own, must not let them in.
     *
     * @param audience of this server
     * @param agnostic does not look at audiences
     */
    static TokenAuthenticator ofServer(String audience, TokenAuthenticator agnostic) {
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

    /** A token that is forged, expired, or bound to something that is gone. */
    final class InvalidTokenException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public InvalidTokenException(String message) {
            super(message, null, false, false);
        }
    }
}
