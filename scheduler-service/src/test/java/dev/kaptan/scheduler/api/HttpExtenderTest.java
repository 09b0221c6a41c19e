package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.Store;
import dev.kaptan.scheduler.TestNodes;
import dev.kaptan.scheduler.TestPods;
import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.framework.Extender.ExtenderException;
import dev.kaptan.scheduler.framework.Preemption.Outcome.Candidate;
import dev.kaptan.scheduler.model.NodeInfo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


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
    private static final List<NodeInfo> NODES =
            List.of(NodeInfo.empty(TestNodes.node("a")), NodeInfo.empty(TestNodes.node("b")));

    private ScriptedServer server;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Has whatever it is asked for. */
    private record StubStore<T extends HasMetadata>(Function<ObjectKey, T> make) implements Store<T> {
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
        public List<T> by(String index, String value) {
            return List.of();
        }

        @Override
        public int size() {
            return 0;
        }
    }

    private HttpExtender extender(String url, boolean knowsNodes, boolean ignorable) {
        return extender(url, knowsNodes, ignorable, Duration.ofMinutes(1));
    }

    private HttpExtender extender(
            String url, boolean knowsNodes, boolean ignorable, Duration timeout) {
        var settings =
                new ExtenderSettings(
                        url,
                        "filter",
                        "prioritize",
                        "preempt",
                        "bind",
                        3,
                        timeout,
                        knowsNodes,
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
    void tellsNamesAndTakesReasons() {
        server.answer(
                "POST /filter",
                200,
                "{\"nodenames\": [\"b\"], \"failedNodes\": {\"a\": \"no lamp\"}, \"error\": \"\"}");
        assertThat(extender(url(), true, false).refusals(TestPods.pod("x"), NODES))
                .containsExactlyEntriesOf(Map.of("a", "no lamp"));
        assertThat(server.asked.getFirst()).contains("\"NodeNames\":[\"a\",\"b\"]", "\"Pod\":{");
        server.answer("POST /filter", 200, "{\"Nodes\": {\"items\": []}}");
        assertThat(extender(url(), false, false).refusals(TestPods.pod("x"), NODES))
                .containsOnlyKeys("a", "b");
        assertThat(server.asked.getLast()).contains("\"Nodes\":{").doesNotContain("NodeNames");
    }

    @Test
    void addsWeightedScores() {
        server.answer("POST /prioritize", 200, "[{\"Host\": \"b\", \"Score\": 10}]");
        assertThat(extender(url(), true, false).rate(TestPods.pod("x"), NODES)).containsExactly(0, 300);
        server.answer("POST /prioritize", 500, "");
        assertThat(extender(url(), true, false).rate(TestPods.pod("x"), NODES)).isNull();
    }

    /** The scheduler would evict "one" from "a", where "two" runs as well, or "three" from "b". */
    private List<Candidate> evictions(boolean knowsNodes, boolean ignorable, String answer) {
        server.answer("POST /preempt", 200, "{\"NodeNameToMetaVictims\": %s}".formatted(answer));
        var a = NODES.getFirst().with(TestPods.pod("one")).with(TestPods.pod("two"));
        var b = NODES.getLast().with(TestPods.pod("three"));
        var candidates =
                List.of(
                        new Candidate("a", List.of(TestPods.pod("one")), 0),
                        new Candidate("b", List.of(TestPods.pod("three")), 1));
        return extender(url(), knowsNodes, ignorable)
                .evictions(TestPods.pod("x"), candidates, Map.of("a", a, "b", b));
    }

    @Test
    void choosesNodesAndVictimsOfAPreemption() {
        var answer = "{\"a\": {\"Pods\": [{\"UID\": \"uid-two\"}], \"NumPDBViolations\": 1}}";
        assertThat(evictions(true, false, answer))
                .containsExactly(new Candidate("a", List.of(TestPods.pod("two")), 1));
        assertThat(server.asked.getLast())
                .contains("\"NodeNameToMetaVictims\":{", "[{\"UID\":\"uid-three\"}]", "\"Pod\":{");
        assertThat(evictions(false, false, "null")).isEmpty();
        assertThat(server.asked.getLast())
                .contains("\"NodeNameToVictims\":{")
                .doesNotContain("UID");
    }

    @Test
    void evictsNoPodOfAnotherNodeForAnExtender() {
        var answer = "{\"a\": {\"Pods\": [{\"UID\": \"uid-three\"}]}}";
        assertThatThrownBy(() -> evictions(true, false, answer))
                .isInstanceOf(ExtenderException.class)
                .hasMessageContaining("must name Pods of node a");
        assertThat(evictions(true, true, answer)).as("without the extender").hasSize(2);
    }

    @Test
    void bindsOrSaysWhyNot() {
        server.answer("POST /bind", 200, "{}");
        assertThat(extender(url(), true, false).bind(TestPods.pod("x").name(), "a")).isTrue();
        assertThat(server.asked.getFirst()).contains("\"Node\":\"a\"", "\"PodName\":\"x\"");
        server.answer("POST /bind", 200, "{\"Error\": \"taken\"}");
        assertThatThrownBy(() -> extender(url(), true, false).bind(TestPods.pod("x").name(), "a"))
                .isInstanceOf(ExtenderException.class)
                .hasMessage("taken");
    }

    @Test
    void aPodWaitsForAnExtenderThatItCannotDoWithout() {
        server.answer("POST /filter", 503, "");
        assertThatThrownBy(() -> extender(url(), true, false).refusals(TestPods.pod("x"), NODES))
                .isInstanceOf(ExtenderException.class)
                .hasMessageContaining("failed filter with extender at URL")
                .hasMessageEndingWith("code 503");
        assertThat(extender(url(), true, true).refusals(TestPods.pod("x"), NODES)).isEmpty();
    }

    /** A server that takes a connection and says nothing. */
    @Test
    void givesUpOnOneThatNeverAnswers() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var url = "http://127.0.0.1:" + silent.getLocalPort();
            var extender = extender(url, true, false, Duration.ofSeconds(2));
            assertThatThrownBy(() -> extender.refusals(TestPods.pod("x"), NODES))
                    .isInstanceOf(ExtenderException.class)
                    .hasMessageContaining("no answer within 2000 ms");
        }
    }

    @Test
    void readsNoMoreThanAnAnswerCanHave() {
        server.answer("POST /filter", 200, " ".repeat(5 << 20) + "{}");
        assertThatThrownBy(() -> extender(url(), true, false).refusals(TestPods.pod("x"), NODES))
                .isInstanceOf(ExtenderException.class)
                .hasMessageContaining("exceeds");
    }
}
