package dev.kaptan.network.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

class WarningEventsTest {

    private static final ConfigMap OBJECT =
            new ConfigMapBuilder().withNewMetadata().withUid("1").endMetadata().build();

    private final List<String> told = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final WarningEvents complaints =
            new WarningEvents((object, reason, message) -> told.add(message), () -> now);

    @Test
    void aProblemIsToldOnceWhileItLasts() {
        for (int round = 0; round < 3; round++) {
            complaints.add(OBJECT, "Odd", "a");
            assertThat(complaints.end()).isFalse();
        }
        assertThat(told).containsExactly("a");
        complaints.end();
        complaints.add(OBJECT, "Odd", "a");
        assertThat(told).containsExactly("a", "a");
    }

    @Test
    void aDoubtIsToldIfItLasts() {
        complaints.doubt(OBJECT, "Odd", "short");
        complaints.doubt(OBJECT, "Odd", "long");
        assertThat(complaints.end()).isTrue();
        now = now.plus(WarningEvents.PATIENCE);
        complaints.doubt(OBJECT, "Odd", "long");
        assertThat(complaints.end()).isFalse();
        complaints.doubt(OBJECT, "Odd", "long");
        assertThat(complaints.end()).isFalse();
        assertThat(told).containsExactly("long");
    }
}
