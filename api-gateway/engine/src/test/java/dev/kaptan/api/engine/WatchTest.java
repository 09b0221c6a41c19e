package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Clock;

class WatchTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private BackgroundWatch watch(String query) {
        return new BackgroundWatch(cluster, MAPS + "?watch=1" + query, "application/json");
    }

    private String create(String name) {
        var created =
                cluster.post(
                        MAPS,
                        "{\"metadata\":{\"name\":\"%s\",\"labels\":{\"app\":\"web\"}}}"
                                .formatted(name));
        return Json.text(created, "metadata", "resourceVersion");
    }

    @Test
    void sendsExistingObjectsThenChanges() throws Exception {
        create("a");
        try (var watch = watch("")) {
            watch.expect("ADDED", "a");
            create("b");
            watch.expect("ADDED", "b");
            cluster.merge(MAPS + "/b", "{\"data\":{\"k\":\"v\"}}");
            watch.expect("MODIFIED", "b");
            cluster.delete(MAPS + "/b");
            watch.expect("DELETED", "b");
        }
    }

    @Test
    void resumesAfterARevision() throws Exception {
        String revision = create("a");
        create("b");
        try (var watch = watch("&resourceVersion=" + revision)) {
            watch.expect("ADDED", "b");
        }
    }

    @Test
    void showsADeletedObjectWithTheRevisionOfItsDeletion() throws Exception {
        String revision = create("a");
        try (var watch = watch("&resourceVersion=" + revision)) {
            cluster.delete(MAPS + "/a");
            var deleted = watch.next();
            assertThat(Json.text(deleted, "type")).isEqualTo("DELETED");
            assertThat(Long.parseLong(Json.text(deleted, "object", "metadata", "resourceVersion")))
                    .isGreaterThan(Long.parseLong(revision));
        }
    }

    @Test
    void showsObjectsThatLeaveTheSelectionAsDeleted() throws Exception {
        create("a");
        try (var watch = watch("&labelSelector=app%3Dweb")) {
            watch.expect("ADDED", "a");
            cluster.merge(MAPS + "/a", "{\"metadata\":{\"labels\":{\"app\":\"db\"}}}");
            watch.expect("DELETED", "a");
        }
    }

    @Test
    void endsTheInitialEventsWithAMarkedBookmark() throws Exception {
        create("a");
        String options =
                "&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true";
        try (var watch = watch(options)) {
            watch.expect("ADDED", "a");
            var bookmark = watch.next();
            assertThat(Json.text(bookmark, "type")).isEqualTo("BOOKMARK");
            assertThat(
                            Json.text(
                                    bookmark,
                                    "object",
                                    "metadata",
                                    "annotations",
                                    "k8s.io/initial-events-end"))
                    .isEqualTo("true");
            create("b");
            watch.expect("ADDED", "b");
        }
    }

    @Test
    void aBookmarkIsAnEmptyObjectOfItsKind() throws Exception {
        String path =
                "/apis/apps/v1/deployments?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true";
        try (var watch = new BackgroundWatch(cluster, path, "application/json")) {
            var bookmark = watch.next().get("object");
            assertThat(bookmark.get("metadata").propertyNames())
                    .containsExactly("resourceVersion", "annotations");
            assertThat(bookmark.get("spec"))
                    .isEqualTo(
                            Json.parse(
                                    """
                                    {"selector": null, "strategy": {}, "template": {"metadata": {}, "spec": {"containers": null}}}\
                                    """));
            assertThat(bookmark.get("status")).isEqualTo(Json.object());
        }
    }

    @Test
    void sendsABookmarkOnTimeout() throws Exception {
        create("a");
        try (var watch = watch("&timeoutSeconds=1&allowWatchBookmarks=true")) {
            watch.expect("ADDED", "a");
            assertThat(Json.text(watch.next(), "type")).isEqualTo("BOOKMARK");
            watch.awaitEnd();
        }
    }

    @Test
    void reportsAnExpiredResourceVersion() throws Exception {
        String old = create("a");
        create("b");
        try (var again = new TestServer(Clock.systemUTC(), cluster.store);
                var watch =
                        new BackgroundWatch(
                                again,
                                MAPS + "?watch=1&resourceVersion=" + old,
                                "application/json")) {
            var error = watch.next();
            assertThat(Json.text(error, "type")).isEqualTo("ERROR");
            assertThat(Json.at(error, "object", "code").asInt()).isEqualTo(410);
            assertThat(Json.text(error, "object", "reason")).isEqualTo("Expired");
            watch.awaitEnd();
        }
    }

    @Test
    void watchesAsTables() throws Exception {
        create("a");
        try (var watch =
                new BackgroundWatch(
                        cluster,
                        MAPS + "?watch=1",
                        "application/json;as=Table;v=v1;g=meta.k8s.io")) {
            var frame = watch.next();
            assertThat(Json.text(frame, "object", "kind")).isEqualTo("Table");
            assertThat(frame.path("object").path("rows").path(0).path("cells").path(0).asString())
                    .isEqualTo("a");
            assertThat(Json.at(frame, "object", "columnDefinitions")).isNotEmpty();
            create("b");
            assertThat(Json.at(watch.next(), "object", "columnDefinitions").isNull()).isTrue();
        }
    }
}
