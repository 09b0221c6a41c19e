package dev.kaptan.state.auth;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The immutable state of all users and roles.
 *
 * @param revision the auth revision, which starts at 1 and increases with every change
 */
public record AuthState(
        boolean enabled,
        long revision,
        SortedMap<String, User> users,
        SortedMap<String, Role> roles) {

    /** The initial state: authentication is disabled, and there are no users or roles. */
    public static final AuthState DISABLED =
            new AuthState(false, 1, Collections.emptySortedMap(), Collections.emptySortedMap());

    public AuthState {
        users = Collections.unmodifiableSortedMap(new TreeMap<>(users));
        roles = Collections.unmodifiableSortedMap(new TreeMap<>(roles));
    }

    /**
     * Returns the state after the change.
     *
     * @throws AuthException if the change is not allowed, as in etcd's auth store
     */
    public AuthState with(AuthChange change) {
        return AuthChangeApplier.apply(this, change);
    }

    /**
     * Returns the named user.
     *
     * @throws AuthException if the user does not exist
     */
    public User user(String name) {
        return require(users.get(name), AuthError.USER_NOT_FOUND);
    }

    /**
     * Returns the named role.
     *
     * @throws AuthException if the role does not exist
     */
    public Role role(String name) {
        return require(roles.get(name), AuthError.ROLE_NOT_FOUND);
    }

    AuthState withUser(User user) {
        var changed = new TreeMap<>(users);
        changed.put(user.name(), user);
        return next(changed, roles);
    }

    AuthState withRole(Role role) {
        var changed = new TreeMap<>(roles);
        changed.put(role.name(), role);
        return next(users, changed);
    }

    AuthState next(Map<String, User> newUsers, Map<String, Role> newRoles) {
        return new AuthState(
                enabled, revision + 1, new TreeMap<>(newUsers), new TreeMap<>(newRoles));
    }

    private static <T> T require(@Nullable T value, AuthError otherwise) {
        if (value == null) {
            throw new AuthException(otherwise);
        }
        return value;
    }
}
