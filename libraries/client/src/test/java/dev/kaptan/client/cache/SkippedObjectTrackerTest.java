package dev.kaptan.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

class SkippedObjectTrackerTest {
    private final List<String> events = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();
    private final Informer<Pod> pods =
            new Informer<>(WatchedResource.of(Pod.class), new RecordingListener());

    private final class RecordingListener implements SkippedObjectListener {
        @Override
        public void skipped(HasMetadata object, RuntimeException cause) {
            reports.add("skipped " + object.getMetadata().getName());
        }

        @Override
        public void stillSkipped(HasMetadata object, RuntimeException cause) {
            reports.add("still " + object.getMetadata().getName());
        }

        @Override
        public void noLongerSkipped(HasMetadata object) {
            reports.add("ended " + object.getMetadata().getName());
        }
    }

    /** Fails on Pods whose label {@code app} is "odd". */
    private final class SelectivelyFailingHandler implements InformerEventHandler<Pod> {
        @Override
        public void added(Pod pod) {
            events.add("+" + app(pod));
        }

        @Override
        public void updated(Pod before, Pod after) {
            events.add(app(before) + ">" + app(after));
        }

        @Override
        public void deleted(Pod last) {
            events.add("-" + app(last));
        }

        private static String app(Pod pod) {
            var app = pod.getMetadata().getLabels().get("app");
            if (app.equals("odd")) {
                throw new IllegalStateException("odd");
            }
            return app;
        }
    }

    @BeforeEach
    void handle() {
        pods.handle(new SelectivelyFailingHandler());
    }

    private void event(String type, String name, String metadata) throws IOException {
        var line =
                "{\"type\":\"%s\",\"object\":{\"metadata\":{\"name\":\"%s\",\"namespace\":\"n\",%s}}}"
                        .formatted(type, name, metadata);
        pods.apply(WatchEvent.parse(line.getBytes(StandardCharsets.UTF_8), Pod.class));
    }

    private static String app(String value) {
        return "\"labels\":{\"app\":" + value + "}";
    }

    @Test
    void onlyTheObjectThatAHandlerFailsOnIsSkipped() throws IOException {
        event("ADDED", "a", app("\"odd\""));
        event("MODIFIED", "a", app("\"odd\""));
        event("ADDED", "b", app("\"b\""));
        assertThat(events).containsExactly("+b");
        assertThat(reports).as("reported once").containsExactly("skipped a");
        pods.reportSkippedObjects();
        assertThat(reports).containsExactly("skipped a", "still a");
    }

    @Test
    void anObjectIsHandledAgainOnceItHasChanged() throws IOException {
        event("ADDED", "a", app("\"1\""));
        event("MODIFIED", "a", app("\"odd\""));
        event("MODIFIED", "a", app("\"2\""));
        event("ADDED", "b", app("\"odd\""));
        event("MODIFIED", "b", app("\"3\""));
        assertThat(events).containsExactly("+1", "1>2", "+3");
        assertThat(reports).containsExactly("skipped a", "ended a", "skipped b", "ended b");
    }

    @Test
    void deletingASkippedObjectDeliversItsLastAcceptedState() throws IOException {
        event("ADDED", "a", app("\"1\""));
        event("MODIFIED", "a", app("\"odd\""));
        event("DELETED", "a", app("\"odd\""));
        event("ADDED", "b", app("\"odd\""));
        event("DELETED", "b", app("\"odd\""));
        assertThat(events).containsExactly("+1", "-1");
        assertThat(reports).containsExactly("skipped a", "ended a", "skipped b", "ended b");
        assertThat(pods.store().size()).isZero();
    }

    @Test
    void otherHandlersReceiveObjectsThatOneSkips() throws IOException {
        List<String> names = new ArrayList<>();
        event("ADDED", "a", app("\"odd\""));
        pods.handle(InformerEventHandler.onAny(pod -> names.add(pod.getMetadata().getName())));
        event("ADDED", "b", app("\"odd\""));
        assertThat(names).containsExactly("a", "b");
    }

    @Test
    void aFailingIndexOmitsTheObject() throws IOException {
        pods.index(new CacheIndex<>("app", pod -> List.of(SelectivelyFailingHandler.app(pod))));
        event("ADDED", "a", app("\"odd\""));
        event("ADDED", "b", app("\"b\""));
        assertThat(pods.store().byIndex("app", "b")).hasSize(1);
        event("MODIFIED", "a", app("\"b\""));
        assertThat(pods.store().byIndex("app", "b")).hasSize(2);
        assertThat(reports).containsExactly("skipped a", "ended a");
    }

    @Test
    void anUndecodableStateLeavesThePreviousOneInTheCache() throws IOException {
        event("ADDED", "a", app("\"1\""));
        event("MODIFIED", "a", "\"labels\":[1]");
        assertThat(pods.store().get("n", "a").getMetadata().getLabels()).containsEntry("app", "1");
        event("MODIFIED", "a", app("\"2\""));
        event("DELETED", "a", "\"labels\":[1]");
        assertThat(events).containsExactly("+1", "1>2", "-2");
        assertThat(reports).containsExactly("skipped a", "ended a");
    }

    @Test
    void nullsInMapsAndListsAreEmptyValues() throws IOException {
        event("ADDED", "a", app("null") + ",\"finalizers\":[null],\"ownerReferences\":[null]");
        var metadata = pods.store().get("n", "a").getMetadata();
        assertThat(metadata.getLabels()).containsEntry("app", "");
        assertThat(metadata.getFinalizers()).containsExactly("");
        assertThat(metadata.getOwnerReferences()).doesNotContainNull().hasSize(1);
    }
}
