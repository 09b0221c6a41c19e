package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

/** Tests the lifecycle of a CustomResourceDefinition and its objects. */
class CustomResourceTest {

    private static final String TABS = "/apis/example.com/v1/namespaces/default/crontabs";

    private final TestServer cluster = new TestServer();
    private final TestCrds testCrds = new TestCrds(cluster);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String tab(String name, int replicas) {
        return """
        {"apiVersion": "example.com/v1", "kind": "CronTab", "metadata": {"name": "%s"},
         "spec": {"cronSpec": "* * * * */5", "replicas": %d}}
        """
                .formatted(name, replicas);
    }

    @Test
    void servesObjectsOnceTheCrdIsEstablished() throws Exception {
        ObjectNode created = testCrds.create("crontabs");
        assertThat(Json.at(created, "status", "storedVersions")).hasToString("[\"v1\"]");
        ObjectNode established = testCrds.awaitCondition("crontabs.example.com", "Established");
        assertThat(Json.text(established, "status", "acceptedNames", "kind")).isEqualTo("CronTab");
        ObjectNode stored = cluster.post(TABS, tab("a", 3));
        assertThat(Json.at(stored, "metadata", "generation").asInt()).isEqualTo(1);
        assertThat(cluster.get(TABS + "/a")).isEqualTo(stored);
        assertThat(cluster.get(TABS).path("kind").asString()).isEqualTo("CronTabList");
    }

    @Test
    void listsThatBeganBeforeACrdChangedGoOnUntilCompaction() {
        testCrds.serve(TestCrds.crd("crontabs"));
        cluster.post(TABS, tab("a", 1));
        cluster.post(TABS, tab("b", 1));
        ObjectNode first = cluster.get(TABS + "?limit=1");
        String next = TABS + "?limit=1&continue=" + Json.text(first, "metadata", "continue");
        String exact =
                TABS
                        + "?resourceVersionMatch=Exact&resourceVersion="
                        + Json.text(first, "metadata", "resourceVersion");
        cluster.delete(TABS + "/b");
        cluster.merge(
                TestCrds.PATH + "/crontabs.example.com",
                "{\"spec\": {\"names\": {\"listKind\": \"Tabs\"}}}");
        Polling.await("the changed CRD")
                .until(() -> Json.text(cluster.get(TABS), "kind").equals("Tabs"));

        assertThat(cluster.get(next).findValuesAsString("name")).containsExactly("b");
        assertThat(cluster.get(exact).findValuesAsString("name")).containsExactly("a", "b");

        ((InMemoryKeyValueStore) cluster.store).compact(cluster.store.currentRevision());
        assertThat(testCrds.codeOf(next)).isEqualTo(410);
        assertThat(testCrds.codeOf(exact)).isEqualTo(410);
    }

    @Test
    void deletesAllObjectsBeforeRemovingTheCrd() throws Exception {
        testCrds.create("crontabs");
        testCrds.awaitCondition("crontabs.example.com", "Established");
        cluster.post(TABS, tab("a", 1));
        try (var watch = new BackgroundWatch(cluster, TABS + "?watch=1", "application/json")) {
            watch.expect("ADDED", "a");
            ObjectNode response = cluster.delete(TestCrds.PATH + "/crontabs.example.com");
            assertThat(Json.text(response, "metadata", "deletionTimestamp")).isNotEmpty();
            watch.expect("DELETED", "a");
            watch.awaitEnd();
        }
        testCrds.awaitGone("crontabs.example.com");
        assertThat(cluster.failure(call("GET", TABS, "")).code()).isEqualTo(404);
        assertThat(cluster.store.list("/registry/example.com/", null, 0, 0).entries()).isEmpty();
    }
}
