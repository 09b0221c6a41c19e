package dev.kaptan.controller.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.cache.ObjectKey;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

class ControllerExpectationsTest {
    private final ObjectKey owner = new ObjectKey("space", "set");
    private Instant now = Instant.EPOCH;
    private final Map<Instant, Runnable> timers = new HashMap<>();
    private final List<ObjectKey> enqueued = new ArrayList<>();
    private final ControllerExpectations expectations =
            new ControllerExpectations(
                    () -> now, (delay, task) -> timers.put(now.plus(delay), task), enqueued::add);

    @Test
    void noExpectationsAreSatisfied() {
        assertThat(expectations.isSatisfied(owner)).isTrue();
    }

    @Test
    void everyCreationMustBeObserved() {
        expectations.expectCreations(owner, 2);
        expectations.created(owner, 1);
        assertThat(expectations.isSatisfied(owner)).isFalse();
        expectations.created(owner, 1);
        assertThat(expectations.isSatisfied(owner)).isTrue();
    }

    @Test
    void aDeletionObservedTwiceCountsOnce() {
        expectations.expectDeletions(owner, Set.of("a", "b"));
        expectations.deleted(owner, "a");
        expectations.deleted(owner, "a");
        assertThat(expectations.isSatisfied(owner)).isFalse();
        expectations.deleted(owner, "b");
        assertThat(expectations.isSatisfied(owner)).isTrue();
    }

    @Test
    void aLostEventBlocksAnOwnerForOnlyFiveMinutes() {
        expectations.expectCreations(owner, 1);
        now = now.plus(Duration.ofMinutes(5));
        assertThat(expectations.isSatisfied(owner)).isFalse();
        now = now.plusMillis(1);
        assertThat(expectations.isSatisfied(owner)).isTrue();
    }

    @Test
    void anOwnerIsEnqueuedOnlyIfItsExpectationsExpire() {
        var other = new ObjectKey("space", "other");
        expectations.expectCreations(other, 1);
        expectations.created(other, 1);
        now = now.plusSeconds(1);
        expectations.expectCreations(owner, 1);
        timers.forEach((due, task) -> {
            now = due;
            task.run();
        });
        assertThat(enqueued).containsExactly(owner);
    }
}
