package dev.kaptan.conformance;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Conformance tests for watches on ConfigMaps, mostly through the client library. */
final class WatchScenarios {

    private WatchScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        "[sig-api-machinery] Watchers should observe add, update, and delete watch"
                                + " notifications on configmaps [Conformance]",
                        WatchScenarios::addUpdateDelete),
                new ConformanceScenario(
                        "[sig-api-machinery] Watchers should be able to start watching from a"
                                + " specific resource version [Conformance]",
                        WatchScenarios::fromARevision),
                new ConformanceScenario(
                        "[sig-api-machinery] Watchers should be able to restart watching from the"
                                + " last resource version observed by the previous watch"
                                + " [Conformance]",
                        WatchScenarios::resumes),
                new ConformanceScenario(
                        "[sig-api-machinery] Watchers should observe an object deletion if it stops"
                                + " meeting the requirements of the selector [Conformance]",
                        WatchScenarios::leavesSelection),
                new ConformanceScenario(
                        "[sig-api-machinery] Watchers should receive events on concurrent watches"
                                + " in same order [Conformance]",
                        WatchScenarios::sameOrder));
    }

    /**
     * Collects events as strings such as {@code ADDED 1}, where the number is the object's data.
     */
    private record EventCollector(BlockingQueue<String> seen) implements Watcher<ConfigMap> {

        EventCollector() {
            this(new LinkedBlockingQueue<>());
        }

        @Override
        public void eventReceived(Action action, ConfigMap map) {
            var data = Objects.requireNonNullElse(map.getData(), java.util.Map.of());
            seen.add(action + " " + data.get("mutation"));
        }

        @Override
        public void onClose(WatcherException cause) {
            seen.add("closed: " + cause.getMessage());
        }

        void expect(String... events) throws InterruptedException {
            for (String event : events) {
                Expect.same(event, seen.poll(30, TimeUnit.SECONDS), "the next event");
            }
        }
    }

    private static ConfigMap map(String mutation) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("watched")
                .addToLabels("watched", "yes")
                .endMetadata()
                .addToData("mutation", mutation)
                .build();
    }

    private static void write(ClusterFixture cluster, String mutation) {
        cluster.patch(
                        cluster.core("configmaps/watched"),
                        "{\"data\": {\"mutation\": \"%s\"}}".formatted(mutation))
                .ok();
    }

    private static void addUpdateDelete(ClusterFixture cluster) throws InterruptedException {
        var maps = cluster.client().configMaps().inNamespace(cluster.namespace());
        var events = new EventCollector();
        var others = new EventCollector();
        try (var watch = maps.withLabel("watched", "yes").watch(events);
                var otherWatch = maps.withLabel("watched", "no").watch(others)) {
            maps.resource(map("0")).create();
            write(cluster, "1");
            write(cluster, "2");
            maps.withName("watched").delete();
            events.expect("ADDED 0", "MODIFIED 1", "MODIFIED 2", "DELETED 2");
            Expect.that(others.seen().isEmpty(), "no event of another label", others.seen());
        }
    }

    private static void fromARevision(ClusterFixture cluster) throws InterruptedException {
        var maps = cluster.client().configMaps().inNamespace(cluster.namespace());
        maps.resource(map("0")).create();
        write(cluster, "1");
        String revision = maps.withName("watched").get().getMetadata().getResourceVersion();
        write(cluster, "2");
        maps.withName("watched").delete();
        var events = new EventCollector();
        try (var watch =
                maps.withLabel("watched", "yes").withResourceVersion(revision).watch(events)) {
            events.expect("MODIFIED 2", "DELETED 2");
        }
    }

    private static void resumes(ClusterFixture cluster) throws InterruptedException {
        var maps = cluster.client().configMaps().inNamespace(cluster.namespace());
        var first = new EventCollector();
        String revision;
        try (var watch = maps.withLabel("watched", "yes").watch(first)) {
            maps.resource(map("0")).create();
            write(cluster, "1");
            first.expect("ADDED 0", "MODIFIED 1");
            revision = maps.withName("watched").get().getMetadata().getResourceVersion();
        }
        write(cluster, "2");
        maps.withName("watched").delete();
        var second = new EventCollector();
        try (var watch =
                maps.withLabel("watched", "yes").withResourceVersion(revision).watch(second)) {
            second.expect("MODIFIED 2", "DELETED 2");
        }
    }

    private static void leavesSelection(ClusterFixture cluster) throws InterruptedException {
        var maps = cluster.client().configMaps().inNamespace(cluster.namespace());
        var events = new EventCollector();
        try (var watch = maps.withLabel("watched", "yes").watch(events)) {
            maps.resource(map("0")).create();
            write(cluster, "1");
            label(cluster, "wrong");
            write(cluster, "2");
            label(cluster, "yes");
            write(cluster, "3");
            maps.withName("watched").delete();
            events.expect(
                    "ADDED 0", "MODIFIED 1", "DELETED 1", "ADDED 2", "MODIFIED 3", "DELETED 3");
        }
    }

    private static void label(ClusterFixture cluster, String value) {
        cluster.patch(
                        cluster.core("configmaps/watched"),
                        "{\"metadata\": {\"labels\": {\"watched\": \"%s\"}}}".formatted(value))
                .ok();
    }

    private static void sameOrder(ClusterFixture cluster) {
        String path = cluster.core("configmaps");
        var revisions = new ArrayList<String>();
        revisions.add(cluster.get(path).ok().at("/metadata/resourceVersion").asString());
        for (int i = 0; i < 20; i++) {
            JsonNode created =
                    cluster.post(path, "{\"metadata\": {\"name\": \"map-%d\"}}".formatted(i)).ok();
            revisions.add(created.at("/metadata/resourceVersion").asString());
            if (i % 2 == 0) {
                cluster.delete(path + "/map-" + i).ok();
            }
        }
        List<String> all = events(cluster, path, revisions.getFirst());
        for (String revision : revisions) {
            List<String> some = events(cluster, path, revision);
            Expect.same(all.subList(all.size() - some.size(), all.size()), some, "the events");
        }
    }

    private static List<String> events(ClusterFixture cluster, String path, String revision) {
        String query = "?watch=true&timeoutSeconds=1&resourceVersion=" + revision;
        return cluster.get(path + query).events().stream()
                .map(event ->
                        event.path("type").asString()
                                + event.at("/object/metadata/resourceVersion").asString())
                .toList();
    }
}
