package dev.kaptan.service.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.service.concurrent.PluginGuard.PluginException;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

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

    /** A client's short timeout cancels calls, and must not lock the plugin for other clients. */
    @Test
    void callsThatWereCancelledWithinTheirTimeoutFailNoOthers() {
        var blocked = new Semaphore(0);
        for (int i = 0; i < PluginGuard.MAX_STUCK_CALLS; i++) {
            abandon("pods", blocked);
        }

        assertThat(guard.call("pods", () -> 1)).isEqualTo(1);
        blocked.release(PluginGuard.MAX_STUCK_CALLS);
    }

    @Test
    void callsThatOutlastTheirTimeoutAreLimitedPerScopeUntilTheyReturn() {
        var guard = new PluginGuard("P", Duration.ofMillis(200));
        var blocked = new Semaphore(0);
        var started = new AtomicInteger();
        Polling.await("stuck calls")
                .until(() -> {
                    assertThatThrownBy(() ->
                                    guard.run(
                                            "pods",
                                            () -> {
                                                started.incrementAndGet();
                                                blocked.acquireUninterruptibly();
                                            }))
                            .isInstanceOf(PluginException.class);
                    return started.get() == PluginGuard.MAX_STUCK_CALLS;
                });

        Polling.await("the limit")
                .untilAsserted(() ->
                        assertThatThrownBy(() -> guard.call("pods", () -> 1))
                                .hasMessage(
                                        "plugin \"P\" failed: earlier calls timed out and are still"
                                                + " running"));
        Polling.await("another scope")
                .ignoreException(PluginException.class)
                .until(() -> guard.call("leases", () -> true));
        blocked.release(PluginGuard.MAX_STUCK_CALLS);
        Polling.await("the scope recovers")
                .ignoreException(PluginException.class)
                .until(() -> guard.call("pods", () -> true));
    }

    @Test
    void aNullResultIsAFailure() {
        assertThatThrownBy(() -> guard.call("", () -> null))
                .isInstanceOf(PluginException.class)
                .hasMessageContaining("returned null");
    }
}
