package dev.kaptan.state.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.BitSet;
import java.util.SplittableRandom;

class PermissionCheckerTest {

    /** Keys are single bytes starting at 0; the last one represents all higher keys. */
    private static final int KEYS = 12;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aRangeIsAllowedIfEveryKeyOfItIs(long seed) {
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 500; round++) {
            var allowed = new BitSet();
            var state = AuthState.DISABLED.with(new AuthChange.AddUser("ann", null));
            state = state.with(new AuthChange.AddRole("role"));
            for (int left = random.nextInt(5); left > 0; left--) {
                int from = random.nextInt(KEYS);
                int to = end(random, from);
                allowed.set(from, to);
                var granted =
                        new Permission(Permission.AccessType.READ, key(from), rangeEnd(from, to));
                state = state.with(new AuthChange.GrantPermission("role", granted));
            }
            state = enabled(state.with(new AuthChange.GrantRole("ann", "role")));
            int from = random.nextInt(KEYS);
            int to = end(random, from);
            boolean expected = allowed.nextClearBit(from) >= to;
            assertThat(mayRead(state, from, to))
                    .as("seed %d, round %d: %d to %d of %s", seed, round, from, to, allowed)
                    .isEqualTo(expected);
        }
    }

    @Test
    void callersAuthenticatedBeforeAChangeMustAuthenticateAgain() {
        var state = enabled(AuthState.DISABLED);
        var permissionChecker =
                new PermissionChecker(state, new Caller("root", state.revision() - 1));
        assertThatExceptionOfType(AuthException.class)
                .isThrownBy(() -> permissionChecker.checkRead(key(1), new byte[0]))
                .returns(AuthError.OLD_REVISION, AuthException::rejection);
    }

    @Test
    void authenticationNeedsARootUser() {
        assertThatExceptionOfType(AuthException.class)
                .isThrownBy(() -> AuthState.DISABLED.with(new AuthChange.Enable()))
                .returns(AuthError.ROOT_USER_MISSING, AuthException::rejection);
        var withUser = AuthState.DISABLED.with(new AuthChange.AddUser("root", null));
        assertThatExceptionOfType(AuthException.class)
                .isThrownBy(() -> withUser.with(new AuthChange.Enable()))
                .returns(AuthError.ROOT_ROLE_MISSING, AuthException::rejection);
    }

    private static AuthState enabled(AuthState state) {
        return state.with(new AuthChange.AddUser("root", null))
                .with(new AuthChange.GrantRole("root", "root"))
                .with(new AuthChange.Enable());
    }

    private static boolean mayRead(AuthState state, int from, int to) {
        try {
            new PermissionChecker(state, new Caller("ann", state.revision()))
                    .checkRead(key(from), rangeEnd(from, to));
            return true;
        } catch (AuthException e) {
            assertThat(e.rejection()).isEqualTo(AuthError.PERMISSION_DENIED);
            return false;
        }
    }

    /** Returns a range end after {@code from}; {@link #KEYS} + 1 means unbounded. */
    private static int end(SplittableRandom random, int from) {
        return random.nextInt(4) == 0 ? KEYS + 1 : from + 1 + random.nextInt(KEYS - from);
    }

    private static byte[] key(int key) {
        return new byte[] {(byte) (key + 1)};
    }

    private static byte[] rangeEnd(int from, int to) {
        return to > KEYS ? new byte[1] : key(to);
    }
}
