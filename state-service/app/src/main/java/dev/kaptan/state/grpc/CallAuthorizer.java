package dev.kaptan.state.grpc;

import dev.kaptan.state.auth.AuthError;
import dev.kaptan.state.auth.AuthException;
import dev.kaptan.state.auth.AuthTokenStore;
import dev.kaptan.state.auth.Caller;
import dev.kaptan.state.auth.PermissionChecker;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.ReadView;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.StateStore;

import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes every gRPC call. Costs one field read while authentication is off.
 */
final class CallAuthorizer {

    private final StateStore store;
    private final AuthTokenStore tokens;

    CallAuthorizer(StateStore store, AuthTokenStore tokens) {
        this.store = store;
        this.tokens = tokens;
    }

    /** The caller of the current call. Refuses unknown tokens. */
    Caller caller() {
        return caller(CallerCredentials.current());
    }

    private Caller caller(@Nullable CallerCredentials credentials) {
        if (credentials == null) {
            return Caller.NOBODY;
        }
        if (credentials.ofThisProcess()) {
            return Caller.STORE;
        }
        long revision = store.readLocally().auth().revision();
        var token = credentials.token();
        if (token != null) {
            var user = tokens.use(token);
            if (user == null) {
                throw new AuthException(AuthError.INVALID_TOKEN);
            }
            return new Caller(user, revision);
        }
        var name = credentials.commonName();
        return name == null ? Caller.NOBODY : new Caller(name, revision);
    }

    /** The command as the running call's: whether it may is decided where it is applied. */
    StoreCommand called(StoreCommand command) {
        return isOn() ? new StoreCommand.WithCaller(caller(), command) : command;
    }

    /** The view, if the running call may read from it what the operation reads. */
    ReadView read(ReadView view, KvOperation operation) {
        return read(view, operation, CallerCredentials.current());
    }

    /**
     * As {@link #read(ReadView, KvOperation)}, where the call that had these credentials waits.
     */
    ReadView read(ReadView view, KvOperation operation, @Nullable CallerCredentials credentials) {
        return view.auth().enabled() ? view.permitting(caller(credentials), operation) : view;
    }

    /** Refused unless the running call may manage the store. */
    void administer() {
        if (isOn()) {
            access().administer();
        }
    }

    /** Refuses anonymous calls. */
    void identify() {
        if (isOn() && caller().user().isEmpty()) {
            throw new AuthException(AuthError.USER_NAME_EMPTY);
        }
    }

    /** What the running call may do, by what this member knows. */
    PermissionChecker access() {
        return new PermissionChecker(store.readLocally().auth(), isOn() ? caller() : Caller.NOBODY);
    }

    private boolean isOn() {
        return store.readLocally().auth().enabled();
    }
}
