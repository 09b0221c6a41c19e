package dev.kaptan.standalone.run.status;

import dev.kaptan.client.event.SkippedObjectReporter;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An object that a component cannot process and skips until it changes.
 *
 * @param component for example {@code default-scheduler}
 * @param object kind, namespace and name
 */
record SkippedObject(String component, String object, String message) {

    /**
     * Returns the skipped objects according to the Events of the last hour. Components repeat the
     * Event while an object is skipped.
     */
    static List<SkippedObject> of(KubernetesClient client) {
        var events =
                Stream.of(SkippedObjectReporter.SKIPPED, SkippedObjectReporter.HANDLED)
                        .map(reason ->
                                client.v1()
                                        .events()
                                        .inAnyNamespace()
                                        .withField("reason", reason)
                                        .list()
                                        .getItems())
                        .flatMap(Collection::stream)
                        .toList();
        return of(events);
    }

    /** Returns the skipped objects according to the newest Event per component and object. */
    static List<SkippedObject> of(List<Event> events) {
        Map<String, Event> newest = new HashMap<>();
        for (var event : events) {
            newest.merge(
                    event.getReportingComponent() + " " + event.getInvolvedObject().getUid(),
                    event,
                    (one, other) -> revision(one) > revision(other) ? one : other);
        }
        return newest.values().stream()
                .filter(event -> event.getReason().equals(SkippedObjectReporter.SKIPPED))
                .map(SkippedObject::of)
                .toList();
    }

    private static long revision(Event event) {
        return Long.parseLong(event.getMetadata().getResourceVersion());
    }

    private static SkippedObject of(Event event) {
        var object = event.getInvolvedObject();
        var namespace = object.getNamespace() == null ? "" : object.getNamespace() + "/";
        return new SkippedObject(
                event.getReportingComponent(),
                object.getKind() + " " + namespace + object.getName(),
                event.getMessage());
    }
}
