package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Tests multiple CRDs, multiple servers and restarts. */
class CrdControllerTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String KEY =
            "/registry/apiextensions.k8s.io/customresourcedefinitions/broken.example.com";

    private final TestServer cluster = new TestServer();
    private final TestCrds testCrds = new TestCrds(cluster);

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String objects(String plural) {
        return "/apis/example.com/v1/namespaces/default/" + plural;
    }

    private static ObjectNode named(String plural, String field, String name) {
        ObjectNode definition = TestCrds.crd(plural);
        Json.ensureObject(definition, "spec", "names").put(field, name);
        return definition;
    }

    @Test
    void rejectsConflictingNamesUntilTheyAreFree() {
        testCrds.serve(TestCrds.crd("crontabs"));
        testCrds.create(named("others", "kind", "CronTab"));
        ObjectNode rejected =
                testCrds.await(
                        "others.example.com", each -> each.toString().contains("KindConflict"));
        assertThat(rejected.path("status").toString())
                .contains("\\\"CronTab\\\" is already in use", "not all names are accepted");
        assertThat(testCrds.codeOf(objects("others"))).isEqualTo(404);
        assertThat(testCrds.codeOf(objects("crontabs"))).isEqualTo(200);
        cluster.delete(TestCrds.PATH + "/crontabs.example.com");
        testCrds.awaitCondition("others.example.com", "Established");
        assertThat(cluster.get(objects("others")).path("items")).isEmpty();
    }

    @Test
    void allServersOfAStoreServeTheSameCrds() {
        try (var other = new TestServer(Clock.systemUTC(), cluster.store)) {
            testCrds.serve(TestCrds.crd("crontabs"));
            var there = new TestCrds(other);
            assertThat(there.codeOf(objects("crontabs"))).isEqualTo(200);
            cluster.post(objects("crontabs"), "{\"metadata\":{\"name\":\"a\"}}");
            other.delete(TestCrds.PATH + "/crontabs.example.com");
            testCrds.awaitGone("crontabs.example.com");
            testCrds.awaitCode(objects("crontabs"), 404);
            there.awaitCode(objects("crontabs"), 404);
        }
    }

    /** A load balancer may send the request after {@code kubectl wait} to any server. */
    @Test
    void aServerThatLagsServesWhatAnotherReportsAsEstablished() {
        var late = new DelayedWatchStore(cluster.store);
        try (var lagging = new TestServer(Clock.systemUTC(), late)) {
            late.slowDown(Duration.ofMillis(50));
            testCrds.serve(TestCrds.crd("crontabs"));
            assertThat(
                            lagging.post(objects("crontabs"), "{\"metadata\":{\"name\":\"a\"}}")
                                    .path("kind")
                                    .asString())
                    .isEqualTo("CronTab");
            assertThat(new TestCrds(lagging).codeOf(objects("undefined"))).isEqualTo(404);

            testCrds.serve(TestCrds.crd("more"));
            assertThat(lagging.get("/apis/example.com/v1").findValuesAsString("name"))
                    .contains("more");
        }
    }

    @Test
    void servesAllCrdsImmediatelyAfterARestart() {
        testCrds.serve(TestCrds.crd("crontabs"));
        cluster.post(objects("crontabs"), "{\"metadata\":{\"name\":\"a\"}}");
        try (var restarted = new TestServer(Clock.systemUTC(), cluster.store)) {
            assertThat(restarted.get(objects("crontabs")).path("items")).hasSize(1);
        }
    }

    /** The CRD's objects are still in the store. */
    @Test
    void deletesACrdWhoseVersionsAreNoLongerServed() {
        testCrds.serve(TestCrds.crd("crontabs"));
        cluster.post(objects("crontabs"), "{\"metadata\":{\"name\":\"a\"}}");
        String path = TestCrds.PATH + "/crontabs.example.com";
        ObjectNode definition = cluster.get(path);
        Json.objectsAt(definition, "spec", "versions").getFirst().put("served", false);
        cluster.put(path, definition);
        testCrds.awaitCode(objects("crontabs"), 404);
        cluster.delete(path);
        testCrds.awaitGone("crontabs.example.com");
        testCrds.serve(TestCrds.crd("crontabs"));
        assertThat(cluster.get(objects("crontabs")).path("items")).isEmpty();
    }

    @Test
    void skipsAnUnreadableCrd() {
        testCrds.serve(TestCrds.crd("crontabs"));
        String broken =
                """
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                 "metadata": {"name": "broken.example.com", "uid": "1"},
                 "spec": {"group": "example.com", "names": {"kind": 5}, "versions": "none"},
                 "status": {"acceptedNames": [], "conditions": [{"type": "Established", "status": "True"}]}}
                """;
        cluster.store.put(KEY, Json.bytes(Json.parse(broken)), 0);
        testCrds.serve(TestCrds.crd("more"));
        assertThat(testCrds.codeOf(objects("crontabs"))).isEqualTo(200);
        assertThat(testCrds.codeOf(objects("more"))).isEqualTo(200);
        assertThat(cluster.get(TestCrds.PATH).path("items")).hasSize(3);
        assertThat(
                        testCrds.awaitCondition("broken.example.com", "NonStructuralSchema")
                                .path("status")
                                .toString())
                .contains("Violations");
    }

    /** Randomly creates, updates and deletes CRDs while watching ConfigMaps. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void crdChangesDoNotAffectOtherResources(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        Map<String, Integer> expected = new HashMap<>();
        try (var maps = new BackgroundWatch(cluster, MAPS + "?watch=1", "application/json")) {
            for (int step = 0; step < 40; step++) {
                String plural = List.of("as", "bs", "cs").get(random.nextInt(3));
                String name = plural + ".example.com";
                if (!expected.containsKey(plural)) {
                    testCrds.serve(TestCrds.crd(plural));
                    expected.put(plural, 0);
                } else if (random.nextInt(3) == 0) {
                    cluster.delete(TestCrds.PATH + "/" + name);
                    testCrds.awaitGone(name);
                    testCrds.awaitCode(objects(plural), 404);
                    expected.remove(plural);
                } else if (random.nextBoolean()) {
                    cluster.post(objects(plural), "{\"metadata\":{\"generateName\":\"o-\"}}");
                    expected.merge(plural, 1, Integer::sum);
                } else {
                    cluster.merge(
                            TestCrds.PATH + "/" + name,
                            "{\"spec\":{\"names\":{\"shortNames\":[\"s%d%s\"]}}}"
                                    .formatted(step, plural));
                }
                cluster.post(MAPS, "{\"metadata\":{\"name\":\"m%d\"}}".formatted(step));
                maps.expect("ADDED", "m" + step);
                expected.forEach((each, count) ->
                        assertThat(cluster.get(objects(each)).path("items"))
                                .as("seed %d, %s", seed, each)
                                .hasSize(count));
            }
        }
        assertThat(cluster.send(call("GET", MAPS, ""))).isNotNull();
    }
}
