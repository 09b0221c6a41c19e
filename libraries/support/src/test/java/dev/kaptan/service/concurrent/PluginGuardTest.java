package dev.kaptan.service.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.service.concurrent.PluginGuard.PluginException;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.Semaphore;

class PluginGuardTest {

    private final PluginGuard guard = new PluginGuard("P", Duration.ofMinutes(1));

    /** Abandons a call without waiting for a timeout: the call interrupts its caller. */
    private void abandon(String scope, Semaphore blocked) {
        Thread caller = Thread.currentThread();
        assertThatThrownBy(() ->
                        guard.call(
                                scope,
                                () -> {
                                    caller.interrupt();
                                    blocked.acquireUninterruptibly();
                                    return true;
                                }))
                .hasMessage("plugin \"P\" failed: the call was cancelled");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void callsThatIgnoreInterruptsAreLimitedPerScopeUntilTheyReturn() {
        var blocked = new Semaphore(0);
        for (int i = 0; i < PluginGuard.MAX_STUCK_CALLS; i++) {
            abandon("pods", blocked);
        }
        assertThatThrownBy(() -> guard.call("pods", () -> 1))
                .hasMessage("plugin \"P\" failed: earlier calls timed out and are still running");
        assertThat(guard.call("leases", () -> 1)).isEqualTo(1);
        blocked.release(PluginGuard.MAX_STUCK_CALLS);
        Polling.await("the scope recovers")
                .ignoreException(PluginException.class)
                .until(() -> guard.call("pods", () -> true));
    }

    @Test
    void aNullResultIsAFailure() {
        assertThatThrownBy(() -> guard.call(() -> null))
                .isInstanceOf(PluginException.class)
                .hasMessageContaining("returned null");
    }
}
