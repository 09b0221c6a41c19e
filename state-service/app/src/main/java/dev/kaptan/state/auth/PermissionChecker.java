package dev.kaptan.state.auth;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checks a caller's permissions against an auth state. Every method throws {@link AuthException} if
 * access is denied. All checks pass while authentication is disabled.
 */
public final class PermissionChecker {

    private static final byte[] NO_END = {0};

    private final AuthState state;
    private final Caller caller;

    public PermissionChecker(AuthState state, Caller caller) {
        this.state = state;
        this.caller = caller;
    }

    /** Requires read permission on every key of an etcd key range. */
    public void checkRead(byte[] key, byte[] rangeEnd) {
        check(key, rangeEnd, Permission.AccessType.READ);
    }

    /** Requires permission to put or delete every key of an etcd key range. */
    public void checkWrite(byte[] key, byte[] rangeEnd) {
        check(key, rangeEnd, Permission.AccessType.WRITE);
    }

    /** Requires permission to manage the store, its users or its members. */
    public void checkAdmin() {
        if (state.enabled()) {
            require(!caller.user().isEmpty(), AuthError.USER_NAME_EMPTY);
            require(state.user(caller.user()).isRoot(), AuthError.PERMISSION_DENIED);
        }
    }

    /** Requires the caller to be the named user or an administrator. */
    public void checkUserVisible(String name) {
        if (!name.equals(caller.user())) {
            checkAdmin();
        }
    }

    /** Requires the caller to have the named role or to be an administrator. */
    public void checkRoleVisible(String name) {
        var user = state.users().get(caller.user());
        if (user == null || !user.roles().contains(name)) {
            checkAdmin();
        }
    }

    private void check(byte[] key, byte[] rangeEnd, Permission.AccessType required) {
        if (!state.enabled()) {
            return;
        }
        require(caller.revision() != 0, AuthError.USER_NAME_EMPTY);
        require(caller.revision() >= state.revision(), AuthError.OLD_REVISION);
        var user = state.users().get(caller.user());
        boolean may = user != null && (user.isRoot() || isCovered(user, key, rangeEnd, required));
        require(may, AuthError.PERMISSION_DENIED);
    }

    /** Returns whether the user's permissions together cover the range without a gap. */
    private boolean isCovered(
            User user, byte[] key, byte[] rangeEnd, Permission.AccessType required) {
        var end = end(key, rangeEnd);
        var reached = key;
        for (var permission : grantedPermissions(user, required)) {
            if (Arrays.compareUnsigned(permission.key(), reached) > 0) {
                return false;
            }
            var to = end(permission.key(), permission.rangeEnd());
            if (isBeyond(to, end)) {
                return true;
            }
            if (to.length > 0 && Arrays.compareUnsigned(to, reached) > 0) {
                reached = to;
            }
        }
        return false;
    }

    private List<Permission> grantedPermissions(User user, Permission.AccessType required) {
        var granted = new ArrayList<Permission>();
        for (var name : user.roles()) {
            var role = state.roles().get(name);
            if (role != null) {
                role.permissions().stream()
                        .filter(each -> each.access().includes(required))
                        .forEach(granted::add);
            }
        }
        granted.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
        return granted;
    }

    /** Returns the first key after the range, or an empty array if the range is unbounded. */
    private static byte[] end(byte[] key, byte[] rangeEnd) {
        if (rangeEnd.length == 0) {
            return Arrays.copyOf(key, key.length + 1);
        }
        return Arrays.equals(rangeEnd, NO_END) ? new byte[0] : rangeEnd;
    }

    private static boolean isBeyond(byte[] end, byte[] other) {
        return end.length == 0 || (other.length > 0 && Arrays.compareUnsigned(end, other) >= 0);
    }

    private static void require(boolean condition, AuthError otherwise) {
        if (!condition) {
            throw new AuthException(otherwise);
        }
    }
}
