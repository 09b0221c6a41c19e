package dev.kaptan.api.engine.rest.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;

import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

class LegacyIpAllocationsTest {

    private static final class MutableClock extends Clock {
        private Instant now = Instant.parse("2026-12-24T12:00:00Z");

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    private final MutableClock mutableClock = new MutableClock();
    private final KeyValueAllocationStore claims =
            new KeyValueAllocationStore(
                    new InMemoryKeyValueStore(mutableClock), "/claims/", mutableClock);

    @Test
    void areEnforcedWhileServersOfBothVersionsMayRun() {
        claims.allocate("10.96.0.5", "default/old");
        var earlier = new LegacyIpAllocations(claims, mutableClock);
        assertThat(earlier.allocate("10.96.0.5", "default/new")).isFalse();
        assertThat(earlier.allocate("10.96.0.6", "default/new")).isTrue();
        assertThat(claims.find("10.96.0.6")).as("an earlier server sees it").isNotNull();
        earlier.release("10.96.0.6", "default/new");
        assertThat(claims.find("10.96.0.6")).isNull();
        earlier.retire();
        assertThat(claims.all()).hasSize(1);

        mutableClock.now = mutableClock.now.plus(Duration.ofMinutes(61));
        assertThat(earlier.allocate("10.96.0.5", "default/new")).isTrue();
        earlier.retire();
        assertThat(claims.all()).isEmpty();
    }

    @Test
    void costNothingWhenNoneExist() {
        var earlier = new LegacyIpAllocations(claims, mutableClock);
        assertThat(earlier.allocate("10.96.0.5", "default/new")).isTrue();
        assertThat(claims.all()).isEmpty();
    }
}
