package dev.kaptan.plugin.authentication;

import dev.kaptan.plugin.Plugin;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Authenticates the bearer tokens of requests and TokenReviews, like upstream's {@code
 * authenticator.Token}.
 *
 * <p>The first authenticator that knows a token decides. Added authenticators come after the
 * built-in ones, except for token webhooks, so they never see a ServiceAccount token or a bootstrap
 * token of this cluster. The tokens that they accept are valid for the API server's own audience
 * only.
 *
 * <pre>{@code
 * public class Sessions implements TokenAuthenticator {
 *     public Identity authenticate(String token, List<String> audiences) {
 *         Session session = sessions.get(token);
 *         return session == null ? null : new Identity(User.of(session.user(), "staff"));
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public interface TokenAuthenticator extends Plugin {

    /**
     * Verifies a token. Called concurrently, for every request; results are not cached. If the call
     * throws or times out, the request fails with 401 Unauthorized.
     *
     * @param token the value of the {@code Authorization} header after {@code Bearer}
     * @param audiences the token must be meant for at least one of these; if empty, for this API
     *     server
     * @return null if this authenticator does not know the token, so that the next one is called
     * @throws InvalidTokenException if it knows the kind of token, and the token is invalid
     */
    @Nullable Identity authenticate(String token, List<String> audiences);

    /**
     * Returns the users and groups with the prefix {@code system:} that its tokens may have. A
     * final {@code *} matches any rest, as in {@code system:node:*}.
     */
    default List<String> allowedSystemNames() {
        return List.of();
    }

    /**
     * The user of a token. The server adds the group {@code system:authenticated}, and rejects a
     * token whose name or other groups start with {@code system:}, unless {@link
     * #allowedSystemNames} has them.
     *
     * @param audiences the requested audiences that the token is meant for
     */
    record Identity(User user, List<String> audiences) {
        /** Copies the audiences. */
        public Identity {
            audiences = List.copyOf(audiences);
        }

        /** Creates the identity of a token that has no audiences. */
        public Identity(User user) {
            this(user, List.of());
        }
    }

    /** Thrown when a token is forged, expired or bound to a deleted object. */
    final class InvalidTokenException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates the exception. A TokenReview shows the message, so omit the token from it. */
        public InvalidTokenException(String message) {
            super(message, null, false, false);
        }
    }
}
