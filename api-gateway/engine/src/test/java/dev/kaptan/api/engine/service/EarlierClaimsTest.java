package dev.kaptan.api.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.store.InMemoryKeyValueStore;

import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

class EarlierClaimsTest {

    private static final class Time extends Clock {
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

    private final Time time = new Time();
    private final KeyClaims claims =
            new KeyClaims(new InMemoryKeyValueStore(time), "/claims/", time);

    @Test
    void holdWhileServersOfBothVersionsMayRun() {
        claims.take("10.96.0.5", "default/old");
        var earlier = new EarlierClaims(claims, time);
        assertThat(earlier.take("10.96.0.5", "default/new")).isFalse();
        assertThat(earlier.take("10.96.0.6", "default/new")).isTrue();
        assertThat(claims.find("10.96.0.6")).as("an earlier server sees it").isNotNull();
        earlier.release("10.96.0.6", "default/new");
        assertThat(claims.find("10.96.0.6")).isNull();
        earlier.retire();
        assertThat(claims.all()).hasSize(1);

        time.now = time.now.plus(Duration.ofMinutes(61));
        assertThat(earlier.take("10.96.0.5", "default/new")).isTrue();
        earlier.retire();
        assertThat(claims.all()).isEmpty();
    }

    @Test
    void costNothingWhereThereAreNone() {
        var earlier = new EarlierClaims(claims, time);
        assertThat(earlier.take("10.96.0.5", "default/new")).isTrue();
        assertThat(claims.all()).isEmpty();
    }
}
