package dev.kaptan.state.mvcc;

import dev.kaptan.state.auth.AuthError;
import dev.kaptan.state.auth.AuthException;
import dev.kaptan.state.auth.AuthState;
import dev.kaptan.state.auth.Caller;
import dev.kaptan.state.auth.PermissionChecker;

import java.util.List;

/**
 * Which access a command or read needs (etcd: server/etcdserver/apply_auth.go). Throws {@link
 * AuthException} for what its caller may not do.
 */
public final class CommandAuthorizer {

    private static final byte[] ALONE = {};

    private final MvccState state;
    private final PermissionChecker access;

    private CommandAuthorizer(MvccState state, Caller caller) {
        this.state = state;
        this.access = new PermissionChecker(state.auth(), caller);
    }

    /** Whether a transaction's caller may do all that it could do. */
    static void check(MvccState state, Caller caller, KvOperation operation) {
        if (state.auth().enabled()) {
            new CommandAuthorizer(state, caller).operation(operation);
        }
    }

    static void check(MvccState state, StoreCommand command) {
        if (!state.auth().enabled()) {
            return;
        }
        if (command instanceof StoreCommand.WithCaller(var caller, var inner)) {
            new CommandAuthorizer(state, caller).command(inner);
        } else {
            new CommandAuthorizer(state, Caller.NOBODY).command(command);
        }
    }

    /** A token needs an existing user and an unchanged password. */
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

    private void command(StoreCommand command) {
        switch (command) {
            case KvOperation operation -> operation(operation);
            case StoreCommand.LeaseRevoke(long id) -> leaseKeys(id);
            case StoreCommand.ChangeAuth change -> access.administer();
            // As in etcd the services decide about these, which change no key by themselves.
            case StoreCommand.Compact compact -> {}
            case StoreCommand.LeaseGrant grant -> {}
            case StoreCommand.SetAlarm alarm -> {}
            case StoreCommand.IssueToken issue -> {}
            case StoreCommand.WithCaller called -> throw new AuthException(AuthError.PERMISSION_DENIED);
        }
    }

    private void operation(KvOperation operation) {
        switch (operation) {
            case KvOperation.Range range -> read(range.range());
            case KvOperation.Put put -> {
                access.write(put.key(), ALONE);
                leaseKeys(put.lease());
                if (put.previous()) {
                    access.read(put.key(), ALONE);
                }
            }
            case KvOperation.Delete delete -> {
                access.write(delete.range().start(), delete.range().rangeEnd());
                if (delete.previous()) {
                    read(delete.range());
                }
            }
            case KvOperation.Txn txn -> {
                txn.comparisons().forEach(each -> read(each.range()));
                List.of(txn.success(), txn.failure())
                        .forEach(each -> each.forEach(this::operation));
            }
        }
    }

    /** Revoking or reusing a lease requires write access to all of its keys. */
    private void leaseKeys(long lease) {
        if (lease != 0) {
            state.attachments()
                    .visit(
                            MvccState.attachmentsOf(lease),
                            key -> {
                                access.write(key, ALONE);
                                return true;
                            });
        }
    }

    private void read(KeyRange range) {
        access.read(range.start(), range.rangeEnd());
    }
}
