package dev.kaptan.differential.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Compares a simulated node with the kubelet's recordings, in whether it refuses a Pod. */
class SimulatedNodeTest {

    private static final Pattern REFUSED =
            Pattern.compile(
                    "waiting"
                        + " (ContainerCreating|CreateContainerConfigError|InvalidImageName).*|terminated"
                        + " StartError.*");

    /**
     * The scenarios whose outcome depends on an image, files, the node, a running hook or a
     * controller.
     */
    private static final Pattern NOT_FROM_THE_SPEC =
            Pattern.compile(
                    "missing program|subPath (through|below)|must not (run as root|be pulled)|does"
                            + " not fit|for a postStart hook|readiness gate");

    @Test
    void itRefusesWhatTheKubeletRefusesFromTheSpecAlone(@TempDir Path directory) {
        var recordings = KubeletRecordings.newest();
        var expected = new TreeMap<String, Boolean>();
        var names = new HashMap<String, String>();
        try (var cluster =
                KaptanCluster.builder()
                        .nodes(1)
                        .enableOnly("kubelet", "serviceaccount-controller")
                        .start()) {
            var client = cluster.client();
            for (var scenario : NodeScenario.written()) {
                var steps = scenario.steps();
                int last =
                        (int)
                                steps.stream()
                                        .takeWhile(step -> step.verb().equals("create"))
                                        .count();
                if (NOT_FROM_THE_SPEC.matcher(scenario.title()).find()
                        || !steps.get(last).verb().equals("pod")) {
                    continue;
                }
                var name = "pod-" + names.size();
                var leaves = recordings.require(scenario).get(last).leaves();
                names.put(scenario.name(), name);
                expected.put(
                        scenario.name(),
                        leaves.entrySet().stream()
                                .anyMatch(each ->
                                        (each.getKey().endsWith(".state")
                                                        && REFUSED.matcher(each.getValue())
                                                                .matches())
                                                || each.getValue()
                                                        .contains("port \"absent\" not found")));
                var expander =
                        new PodExpander(
                                name,
                                new Workspace(directory, () -> 0),
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 80));
                for (var step : steps.subList(0, last + 1)) {
                    var body =
                            Json.parseObject(
                                    step.body()
                                            .toString()
                                            .replace("$name", name)
                                            .replace("$dir", directory.toString())
                                            .getBytes(UTF_8));
                    if (step.verb().equals("pod")) {
                        client.raw(
                                "/api/v1/namespaces/default/pods",
                                "POST",
                                expander.pod(body, "node-1").toString());
                    } else {
                        Json.ensureObject(body, "metadata").put("name", name);
                        client.raw(
                                "/api/v1/namespaces/default/" + step.word(1) + "s",
                                "POST",
                                body.toString());
                    }
                }
            }

            assertThat(expected.values().stream().filter(refused -> refused)).hasSizeGreaterThan(8);
            Polling.await("the Pods", Duration.ofSeconds(30))
                    .untilAsserted(() -> {
                        cluster.advance(Duration.ZERO);
                        assertThat(expected.keySet())
                                .filteredOn(scenario ->
                                        expected.get(scenario)
                                                == client.pods()
                                                        .withName(names.get(scenario))
                                                        .isReady())
                                .isEmpty();
                    });
        }
    }
}
