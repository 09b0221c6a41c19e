package dev.kaptan.state.grpc;

import dev.kaptan.state.auth.AuthError;
import dev.kaptan.state.auth.AuthException;
import dev.kaptan.state.auth.AuthTokenStore;
import dev.kaptan.state.auth.PasswordHasher;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;

/** Issues tokens, of which every member learns through the log. */
final class TokenIssuer {

    private static final int TOKEN_BYTES = 24;

    private final StateStore store;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    TokenIssuer(StateStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Keeps tokens as the log tells. */
    static StoreStateMachine.ApplyListener listener(AuthTokenStore tokens) {
        return new StoreStateMachine.ApplyListener() {
            @Override
            public void applied(MvccStore store, long revision) {}

            @Override
            public void executed(StoreCommand command, CommandOutcome outcome) {
                if (outcome instanceof CommandOutcome.Failed) {
                    return;
                }
                if (command instanceof StoreCommand.IssueToken issue) {
                    tokens.issued(issue.token(), issue.user(), issue.issuedMillis());
                } else if (command instanceof StoreCommand.ChangeAuth(var change)) {
                    tokens.changed(change);
                }
            }
        };
    }

    /**
     * Issues a token after a check of the password. The check takes a core for a good part of a
     * second.
     */
    String issue(String user, String password) {
        while (true) {
            var auth = store.read().auth();
            if (!auth.enabled()) {
                throw new AuthException(AuthError.NOT_ENABLED);
            }
            PasswordHasher.verify(auth, user, password);
            var token = newToken(auth.revision());
            try {
                store.execute(new StoreCommand.IssueToken(user, token, auth.revision(), clock.millis()));
                return token;
            } catch (RequestRejectedException refused) {
                // Whatever has changed meanwhile may be the password.
                if (refused.authRefusal() != AuthError.OLD_REVISION) {
                    throw refused;
                }
            }
        }
    }

    private String newToken(long revision) {
        var bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes) + "." + revision;
    }
}
