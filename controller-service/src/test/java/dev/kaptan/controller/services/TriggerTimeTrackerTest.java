package dev.kaptan.controller.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;

class TriggerTimeTrackerTest {
    private static final String CREATED = "2026-01-01T00:00:00Z";
    private static final String EARLIER = "2026-01-01T00:01:00Z";
    private static final String LATER = "2026-01-01T00:02:00Z";

    private final TriggerTimeTracker tracker = new TriggerTimeTracker();
    private final Service service =
            new ServiceBuilder()
                    .withNewMetadata()
                    .withNamespace("a")
                    .withName("web")
                    .withCreationTimestamp(CREATED)
                    .endMetadata()
                    .build();

    @Test
    void theTriggerIsTheEarliestChangeSinceTheLastSync() {
        var pods = List.of(pod("a", LATER), pod("b", EARLIER));

        assertThat(tracker.next(service, List.of())).isEqualTo(CREATED);
        assertThat(tracker.next(service, pods)).isEqualTo(EARLIER);
        assertThat(tracker.next(service, pods)).isNull();
    }

    @Test
    void aWriteWithoutATriggerLosesTheAnnotation() {
        TriggerTimeTracker.annotate(service, Instant.parse(LATER));
        assertThat(service.getMetadata().getAnnotations()).containsValue(LATER);

        TriggerTimeTracker.annotate(service, null);
        assertThat(service.getMetadata().getAnnotations()).isEmpty();
    }

    private static Pod pod(String name, String readySince) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .withLastTransitionTime(readySince)
                .endCondition()
                .endStatus()
                .build();
    }
}
