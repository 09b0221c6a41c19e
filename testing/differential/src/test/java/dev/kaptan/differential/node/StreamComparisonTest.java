package dev.kaptan.differential.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.AcceptedDifferences;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.UpstreamControlPlane;
import dev.kaptan.service.Cleanups;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares exec, attach, port-forward and logs with those of upstream's API server and kubelet, on
 * the wire and through clients in other languages.
 */
@Tag("nightly")
class StreamComparisonTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final String BASE64 = "v4.base64.channel.k8s.io";
    private static final String BOX =
            "echo one; echo two; nc -ll -p 9000 -e sh -c 'head -c 3000000 | wc -c' & while read -r"
                    + " line; do echo got $line; done";

    @TempDir static Path directory;
    private static final Cleanups STOP = new Cleanups();
    private static RealCluster upstream;
    private static RealCluster kaptan;

    @BeforeAll
    static void start() {
        upstream = STOP.own(RealCluster.upstream(directory));
        kaptan =
                STOP.own(RealCluster.kaptan(directory, "embedded", UpstreamControlPlane.release()));
        for (var cluster : List.of(upstream, kaptan)) {
            run(cluster, "kubectl", "wait", "--for=create", "serviceaccount/default");
            run(
                    cluster,
                    "kubectl",
                    "run",
                    "box",
                    "--image=busybox:1.36",
                    "--stdin",
                    "--attach=false",
                    "--",
                    "sh",
                    "-c",
                    BOX);
            run(cluster, "kubectl", "wait", "--for=condition=Ready", "pod/box", "--timeout=5m");
        }
    }

    @AfterAll
    static void stop() {
        STOP.close();
    }

    private static String run(RealCluster cluster, String... command) {
        return ExternalCommand.of(command)
                .with(
                        Map.of(
                                "KUBECONFIG",
                                cluster.kubeconfig().toString(),
                                "NO_PROXY",
                                "*",
                                "no_proxy",
                                "*"))
                .run(TIMEOUT)
                .orThrow();
    }

    @Test
    void streamsAgreeOnTheWire() throws IOException, InterruptedException {
        var expected = observe(upstream);
        var actual = observe(kaptan);
        assertThat(expected.get("v5 takes 8000000 bytes").toString()).contains("8000000");
        AcceptedDifferences.requireExplained(
                UpstreamControlPlane.release(),
                expected.keySet().stream()
                        .flatMap(name ->
                                Observation.of(expected.get(name))
                                        .compareWith(
                                                Observation.of(actual.get(name)), "stream " + name)
                                        .stream())
                        .toList());
    }

    private static Map<String, JsonNode> observe(RealCluster cluster)
            throws IOException, InterruptedException {
        var seen = new LinkedHashMap<String, JsonNode>();
        try (var probe = new StreamProbe(cluster.kubeconfig())) {
            for (var query :
                    "- tailLines=1 tailLines=0 tailLines=-1 tailLines= limitBytes=2 limitBytes=0 sinceSeconds=0 sinceSeconds=3600 timestamps=True timestamps= follow=False previous=1 container= container=x sinceTime=x sinceTime=2020-01-01T00:00:00Z sinceTime=2020-01-01T00:00:00Z&sinceSeconds=1"
                            .split(" ")) {
                seen.put("log " + query, probe.get("log?" + query, "*/*"));
            }
            seen.put("log as text", probe.get("log", "text/plain"));
            var failing = StreamProbe.exec("echo out; echo err >&2; exit 3", "");
            for (var offer :
                    List.of(
                            List.of(StreamProbe.V5),
                            List.of(StreamProbe.V4),
                            List.of(StreamProbe.V4, StreamProbe.V5),
                            List.of(BASE64),
                            List.of("other", StreamProbe.V4),
                            List.of("other"))) {
                seen.put("offer " + offer, probe.stream(failing, offer, _ -> {}));
            }
            for (var protocol : List.of(StreamProbe.V4, StreamProbe.V5)) {
                observeExec(probe, protocol, seen);
            }
            var text = "0" + Base64.getEncoder().encodeToString(new byte[30]);
            seen.put(
                    "base64",
                    probe.stream(
                            count(30),
                            List.of(BASE64),
                            socket -> socket.sendText(text, true).join()));
            seen.put(
                    "text in a binary protocol",
                    probe.stream(
                            count(3),
                            List.of(StreamProbe.V4),
                            socket -> socket.sendText("\0abc", true).join()));
            seen.put(
                    "half-close",
                    probe.stream(
                            StreamProbe.exec("wc -c", "&stdin=true"),
                            List.of(StreamProbe.V5),
                            socket -> {
                                socket.sendBinary(StreamProbe.message(0, "abc"), true).join();
                                socket.sendBinary(StreamProbe.message(255, "\0"), true).join();
                            }));
            seen.put(
                    "port-forward",
                    probe.stream(
                            "portforward?ports=9000",
                            List.of(StreamProbe.V4),
                            socket ->
                                    socket.sendBinary(
                                                    StreamProbe.message(0, "x".repeat(3_000_000)),
                                                    true)
                                            .join()));
            seen.put(
                    "port-forward without a port",
                    probe.stream("portforward", List.of(StreamProbe.V4), _ -> {}));
            seen.put(
                    "attach without a stream",
                    probe.stream("attach", List.of(StreamProbe.V5), _ -> {}));
        }
        var attached =
                run(
                        cluster,
                        "sh",
                        "-c",
                        "{ echo this; sleep 3; } | timeout 6 kubectl attach -qi box || true");
        seen.put("attach", Json.object().put("output", attached));
        var scripted =
                run(
                        cluster,
                        "sh",
                        "-c",
                        """
                        timeout 120 kubectl run scripted -it --rm --restart=Never --image=busybox:1.36 \
                          --override-type=strategic --overrides='{"spec": {"containers": [{"name": "scripted",
                            "lifecycle": {"postStart": {"exec": {"command":
                              ["sh", "-c", "until [ -e /printed ]; do sleep 0.1; done"]}}}}]}}' \
                          -- sh -c 'echo early; touch /printed; sleep 10' 2>&1
                        """);
        assertThat(scripted).containsSubsequence("falling back", "early", "deleted");
        return seen;
    }

    private static void observeExec(
            StreamProbe probe, String protocol, Map<String, JsonNode> seen) {
        var name = protocol.substring(0, 2);
        var offer = List.of(protocol);
        for (int size : List.of(1, 1_048_576, 8_000_000)) {
            seen.put(
                    name + " takes " + size + " bytes",
                    probe.stream(
                            count(size),
                            offer,
                            socket ->
                                    socket.sendBinary(
                                                    StreamProbe.message(0, "x".repeat(size)), true)
                                            .join()));
        }
        seen.put(
                name + " takes fragments",
                probe.stream(
                        count(4),
                        offer,
                        socket -> {
                            socket.sendBinary(ByteBuffer.allocate(0), true).join();
                            socket.sendBinary(StreamProbe.message(0, "ab"), false).join();
                            socket.sendBinary(StreamProbe.message(0, "cd"), true).join();
                        }));
        seen.put(
                name + " gives much",
                probe.stream(StreamProbe.exec("head -c 8000000 /dev/zero", ""), offer, _ -> {}));
        seen.put(
                name + " has a terminal",
                probe.stream(
                        StreamProbe.exec("sleep 2; stty size", "&stdin=true&tty=true"),
                        offer,
                        socket ->
                                socket.sendBinary(
                                                StreamProbe.message(
                                                        4, "{\"Width\":90,\"Height\":30}"),
                                                true)
                                        .join()));
        seen.put(
                name + " has only stderr",
                probe.stream("exec?stderr=true&command=true", offer, _ -> {}));
        seen.put(
                name + " lacks the program",
                probe.stream("exec?stdout=true&stderr=true&command=none", offer, _ -> {}));
    }

    private static String count(int bytes) {
        return StreamProbe.exec("head -c " + bytes + " | wc -c", "&stdin=true");
    }

    /** {@code -Dkaptan.clients=DIR} keeps the clients for further runs. */
    @Test
    void ansibleAndTheClientsOfPythonAndNodeAgree() {
        var clients = System.getProperty("kaptan.clients", directory.resolve("clients").toString());
        run(kaptan, "clients/install", clients);
        var expected = run(upstream, "clients/run", clients);
        assertThat(expected).contains("python done", "node done", "ansible done");
        assertThat(run(kaptan, "clients/run", clients)).isEqualTo(expected);
    }
}
