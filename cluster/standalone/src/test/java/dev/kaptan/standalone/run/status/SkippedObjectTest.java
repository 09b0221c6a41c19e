package dev.kaptan.standalone.run.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class SkippedObjectTest {

    private static Event event(int revision, String component, String name, String reason) {
        return new EventBuilder()
                .withNewMetadata()
                .withResourceVersion(Integer.toString(revision))
                .endMetadata()
                .withReportingComponent(component)
                .withNewInvolvedObject()
                .withKind("Pod")
                .withNamespace("default")
                .withName(name)
                .withUid("uid-of-" + name)
                .endInvolvedObject()
                .withReason(reason)
                .withMessage("message " + revision)
                .build();
    }

    @Test
    void theNewestEventDeterminesWhetherAnObjectIsSkipped() {
        var events =
                List.of(
                        event(10, "scheduler", "a", "ObjectSkipped"),
                        event(9, "scheduler", "a", "ObjectHandled"),
                        event(7, "scheduler", "b", "ObjectSkipped"),
                        event(8, "scheduler", "b", "ObjectHandled"),
                        event(6, "controllers", "a", "ObjectHandled"));
        assertThat(SkippedObject.of(events))
                .containsExactly(new SkippedObject("scheduler", "Pod default/a", "message 10"));
    }
}
