package dev.kaptan.scheduler.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.client.cache.Store;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.framework.Extender.ExtenderException;
import dev.kaptan.scheduler.framework.Preemption.Outcome.Candidate;
import dev.kaptan.scheduler.model.CachedNode;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

class HttpExtenderTest {
    private static final List<CachedNode> NODES =
            List.of(CachedNode.empty(TestNodes.node("a")), CachedNode.empty(TestNodes.node("b")));

    private ScriptedServer server;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Returns an object for any key. */
    private record StubStore<T extends HasMetadata>(Function<ObjectKey, T> make)
            implements Store<T> {
        @Override
        public @Nullable T get(ObjectKey key) {
            return make.apply(key);
        }

        @Override
        public Collection<T> list() {
            return List.of();
        }

        @Override
        public List<T> inNamespace(String namespace) {
            return List.of();
        }

        @Override
        public List<T> byIndex(String index, String value) {
            return List.of();
        }

        @Override
        public int size() {
            return 0;
        }
    }

    private HttpExtender extender(String url, boolean nodeCacheCapable, boolean ignorable) {
        return extender(url, nodeCacheCapable, ignorable, Duration.ofMinutes(1));
    }

    private HttpExtender extender(
            String url, boolean nodeCacheCapable, boolean ignorable, Duration timeout) {
        var settings =
                new ExtenderSettings(
                        url,
                        "filter",
                        "prioritize",
                        "preempt",
                        "bind",
                        3,
                        timeout,
                        nodeCacheCapable,
                        Set.of(),
                        Set.of(),
                        ignorable,
                        null);
        var pods =
                new StubStore<Pod>(key ->
                        new PodBuilder().withNewMetadata().withName("x").endMetadata().build());
        var nodes =
                new StubStore<Node>(key ->
                        new NodeBuilder().withNewMetadata().withName("n").endMetadata().build());
        return new HttpExtender(settings, new ExtenderClient(settings), pods, nodes);
    }

    private String url() {
        try (var client = server.client()) {
            return client.getMasterUrl().toString().replaceAll("/+$", "");
        }
    }

    @Test
    void sendsNodeNamesAndReadsFailureReasons() {
        server.respond(
                "POST /filter",
                200,
                "{\"nodenames\": [\"b\"], \"failedNodes\": {\"a\": \"no lamp\"}, \"error\": \"\"}");
        assertThat(extender(url(), true, false).filter(TestPods.pod("x"), NODES))
                .containsExactlyEntriesOf(Map.of("a", "no lamp"));
        assertThat(server.requests.getFirst()).contains("\"NodeNames\":[\"a\",\"b\"]", "\"Pod\":{");
        server.respond("POST /filter", 200, "{\"Nodes\": {\"items\": []}}");
        assertThat(extender(url(), false, false).filter(TestPods.pod("x"), NODES))
                .containsOnlyKeys("a", "b");
        assertThat(server.requests.getLast()).contains("\"Nodes\":{").doesNotContain("NodeNames");
    }

    @Test
    void addsWeightedScores() {
        server.respond("POST /prioritize", 200, "[{\"Host\": \"b\", \"Score\": 10}]");
        assertThat(extender(url(), true, false).prioritize(TestPods.pod("x"), NODES))
                .containsExactly(0, 300);
        server.respond("POST /prioritize", 500, "");
        assertThat(extender(url(), true, false).prioritize(TestPods.pod("x"), NODES)).isNull();
    }

    /** The scheduler would evict "one" from "a", where "two" runs as well, or "three" from "b". */
    private List<Candidate> evictions(
            boolean nodeCacheCapable, boolean ignorable, String response) {
        server.respond("POST /preempt", 200, "{\"NodeNameToMetaVictims\": %s}".formatted(response));
        var a = NODES.getFirst().with(TestPods.pod("one")).with(TestPods.pod("two"));
        var b = NODES.getLast().with(TestPods.pod("three"));
        var candidates =
                List.of(
                        new Candidate("a", List.of(TestPods.pod("one")), 0),
                        new Candidate("b", List.of(TestPods.pod("three")), 1));
        return extender(url(), nodeCacheCapable, ignorable)
                .processPreemption(TestPods.pod("x"), candidates, Map.of("a", a, "b", b));
    }

    @Test
    void choosesNodesAndVictimsOfAPreemption() {
        var response = "{\"a\": {\"Pods\": [{\"UID\": \"uid-two\"}], \"NumPDBViolations\": 1}}";
        assertThat(evictions(true, false, response))
                .containsExactly(new Candidate("a", List.of(TestPods.pod("two")), 1));
        assertThat(server.requests.getLast())
                .contains("\"NodeNameToMetaVictims\":{", "[{\"UID\":\"uid-three\"}]", "\"Pod\":{");
        assertThat(evictions(false, false, "null")).isEmpty();
        assertThat(server.requests.getLast())
                .contains("\"NodeNameToVictims\":{")
                .doesNotContain("UID");
    }

    @Test
    void rejectsVictimsFromAnotherNode() {
        var response = "{\"a\": {\"Pods\": [{\"UID\": \"uid-three\"}]}}";
        assertThatThrownBy(() -> evictions(true, false, response))
                .isInstanceOf(ExtenderException.class)
                .hasMessageContaining("must name Pods of node a");
        assertThat(evictions(true, true, response)).as("without the extender").hasSize(2);
    }

    @Test
    void bindsOrReportsTheError() {
        server.respond("POST /bind", 200, "{}");
        assertThat(extender(url(), true, false).bind(TestPods.pod("x").id(), "a")).isTrue();
        assertThat(server.requests.getFirst()).contains("\"Node\":\"a\"", "\"PodName\":\"x\"");
        server.respond("POST /bind", 200, "{\"Error\": \"taken\"}");
        assertThatThrownBy(() -> extender(url(), true, false).bind(TestPods.pod("x").id(), "a"))
                .isInstanceOf(ExtenderException.class)
                .hasMessage("taken");
    }

    @Test
    void failsTheAttemptWhenARequiredExtenderIsDown() {
        server.respond("POST /filter", 503, "");
        assertThatThrownBy(() -> extender(url(), true, false).filter(TestPods.pod("x"), NODES))
                .isInstanceOf(ExtenderException.class)
                .hasMessageContaining("failed filter with extender at URL")
                .hasMessageEndingWith("code 503");
        assertThat(extender(url(), true, true).filter(TestPods.pod("x"), NODES)).isEmpty();
    }

    /** The server accepts the connection but never responds. */
    @Test
    void timesOutWhenTheExtenderNeverResponds() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var url = "http://127.0.0.1:" + silent.getLocalPort();
            var extender = extender(url, true, false, Duration.ofSeconds(2));
            assertThatThrownBy(() -> extender.filter(TestPods.pod("x"), NODES))
                    .isInstanceOf(ExtenderException.class)
                    .hasMessageContaining("no response within 2000 ms");
        }
    }

    @Test
    void limitsTheResponseSize() {
        server.respond("POST /filter", 200, " ".repeat(5 << 20) + "{}");
        assertThatThrownBy(() -> extender(url(), true, false).filter(TestPods.pod("x"), NODES))
                .isInstanceOf(ExtenderException.class)
                .hasMessageContaining("exceeds");
    }
}
