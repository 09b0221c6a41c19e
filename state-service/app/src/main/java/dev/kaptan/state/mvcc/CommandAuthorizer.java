package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthError;
import dev.kaptan.state.auth.AuthException;
import dev.kaptan.state.auth.AuthState;
import dev.kaptan.state.auth.Caller;
import dev.kaptan.state.auth.PermissionChecker;

import java.util.List;

/**
 * Checks the permissions that a command or read requires (etcd: server/etcdserver/apply_auth.go).
 * Throws {@link AuthException} if the caller lacks them.
 */
public final class CommandAuthorizer {

    private static final byte[] NO_RANGE_END = {};

    private final MvccState state;
    private final PermissionChecker permissionChecker;

    private CommandAuthorizer(MvccState state, Caller caller) {
        this.state = state;
        this.permissionChecker = new PermissionChecker(state.auth(), caller);
    }

    /** Checks that the caller may perform every operation that the transaction could execute. */
    static void check(MvccState state, Caller caller, KvOperation operation) {
        if (state.auth().enabled()) {
            new CommandAuthorizer(state, caller).checkOperation(operation);
        }
    }

    static void check(MvccState state, StoreCommand command) {
        if (!state.auth().enabled()) {
            return;
        }
        if (command instanceof StoreCommand.WithCaller(var caller, var inner)) {
            new CommandAuthorizer(state, caller).checkCommand(inner);
        } else {
            new CommandAuthorizer(state, Caller.ANONYMOUS).checkCommand(command);
        }
    }

    /**
     * Rejects the token unless its user exists and the auth state is unchanged since the password
     * check.
     */
    static void checkToken(AuthState auth, StoreCommand.IssueToken issue) {
        if (!auth.enabled()) {
            throw new AuthException(AuthError.NOT_ENABLED);
        }
        if (auth.revision() != issue.authRevision()) {
            throw new AuthException(AuthError.OLD_REVISION);
        }
        if (!auth.users().containsKey(issue.user())) {
            throw new AuthException(AuthError.WRONG_CREDENTIALS);
        }
    }

    private void checkCommand(StoreCommand command) {
        switch (command) {
            case KvOperation operation -> checkOperation(operation);
            case StoreCommand.LeaseRevoke(long id) -> checkLeaseKeys(id);
            case StoreCommand.ChangeAuth change -> permissionChecker.checkAdmin();
            // As in etcd, the gRPC services authorize the next four commands, so they need no check
            // here.
            case StoreCommand.Compact compact -> {}
            case StoreCommand.LeaseGrant grant -> {}
            case StoreCommand.SetAlarm alarm -> {}
            case StoreCommand.IssueToken issue -> {}
            case StoreCommand.WithCaller called ->
                    throw new AuthException(AuthError.PERMISSION_DENIED);
        }
    }

    private void checkOperation(KvOperation operation) {
        switch (operation) {
            case KvOperation.Range range -> checkRead(range.range());
            case KvOperation.Put put -> {
                permissionChecker.checkWrite(put.key(), NO_RANGE_END);
                checkLeaseKeys(put.lease());
                if (put.previous()) {
                    permissionChecker.checkRead(put.key(), NO_RANGE_END);
                }
            }
            case KvOperation.Delete delete -> {
                permissionChecker.checkWrite(delete.range().start(), delete.range().rangeEnd());
                if (delete.previous()) {
                    checkRead(delete.range());
                }
            }
            case KvOperation.Txn txn -> {
                txn.comparisons().forEach(each -> checkRead(each.range()));
                List.of(txn.success(), txn.failure())
                        .forEach(each -> each.forEach(this::checkOperation));
            }
        }
    }

    /** Requires write access to every key of a lease. Needed to revoke it or attach a key to it. */
    private void checkLeaseKeys(long lease) {
        if (lease != 0) {
            MvccState.attachmentsOf(lease)
                    .visit(
                            state.attachments(),
                            key -> {
                                permissionChecker.checkWrite(key, NO_RANGE_END);
                                return true;
                            });
        }
    }

    private void checkRead(KeyRange range) {
        permissionChecker.checkRead(range.start(), range.rangeEnd());
    }
}
