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

/** Issues auth tokens and distributes them to all members through the replicated log. */
final class TokenIssuer {

    private static final int TOKEN_BYTES = 24;

    private final StateStore store;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    TokenIssuer(StateStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns a listener that updates the token store from applied log entries. */
    static StoreStateMachine.ApplyListener listener(AuthTokenStore tokens) {
        return new StoreStateMachine.ApplyListener() {
            @Override
            public void onApplied(MvccStore store, long revision) {}

            @Override
            public void onExecuted(StoreCommand command, CommandOutcome outcome) {
                if (outcome instanceof CommandOutcome.Failed) {
                    return;
                }
                if (command instanceof StoreCommand.IssueToken issue) {
                    tokens.register(issue.token(), issue.user(), issue.issuedMillis());
                } else if (command instanceof StoreCommand.ChangeAuth(var change)) {
                    tokens.onAuthChange(change);
                }
            }
        };
    }

    /** Verifies the password and issues a token. The bcrypt check is CPU-intensive. */
    String issue(String user, String password) {
        while (true) {
            var auth = store.read().auth();
            if (!auth.enabled()) {
                throw new AuthException(AuthError.NOT_ENABLED);
            }
            PasswordHasher.verify(auth, user, password);
            var token = newToken(auth.revision());
            try {
                store.execute(
                        new StoreCommand.IssueToken(user, token, auth.revision(), clock.millis()));
                return token;
            } catch (RequestRejectedException rejectedException) {
                // Retry only if users or roles changed after the password was verified.
                if (rejectedException.authRejection() != AuthError.OLD_REVISION) {
                    throw rejectedException;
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
