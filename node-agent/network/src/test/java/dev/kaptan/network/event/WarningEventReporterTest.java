package dev.kaptan.network.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

class WarningEventReporterTest {

    private static final ConfigMap OBJECT =
            new ConfigMapBuilder().withNewMetadata().withUid("1").endMetadata().build();

    private final List<String> reported = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final WarningEventReporter warningEvents =
            new WarningEventReporter((object, reason, message) -> reported.add(message), () -> now);

    @Test
    void reportsAProblemOnceWhileItPersists() {
        for (int round = 0; round < 3; round++) {
            warningEvents.add(OBJECT, "Odd", "a");
            assertThat(warningEvents.endSync()).isFalse();
        }
        assertThat(reported).containsExactly("a");
        warningEvents.endSync();
        warningEvents.add(OBJECT, "Odd", "a");
        assertThat(reported).containsExactly("a", "a");
    }

    @Test
    void reportsADeferredProblemOnlyIfItPersists() {
        warningEvents.addIfPersistent(OBJECT, "Odd", "short");
        warningEvents.addIfPersistent(OBJECT, "Odd", "long");
        assertThat(warningEvents.endSync()).isTrue();
        now = now.plus(WarningEventReporter.GRACE_PERIOD);
        warningEvents.addIfPersistent(OBJECT, "Odd", "long");
        assertThat(warningEvents.endSync()).isFalse();
        warningEvents.addIfPersistent(OBJECT, "Odd", "long");
        assertThat(warningEvents.endSync()).isFalse();
        assertThat(reported).containsExactly("long");
    }
}
