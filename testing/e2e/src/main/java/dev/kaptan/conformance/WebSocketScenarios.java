package dev.kaptan.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.http.WebSocket;

import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Conformance tests for exec and logs over raw WebSockets, without a Kubernetes streaming library.
 */
final class WebSocketScenarios {

    private static final String PREFIX = "[sig-node] Pods should support ";

    private WebSocketScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "remote command execution", WebSocketScenarios::command),
                ConformanceScenario.of(PREFIX + "retrieving logs", WebSocketScenarios::log));
    }

    /** Collects messages until the server closes the connection. */
    private static final class MessageCollector implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();
        private final CompletableFuture<String> all = new CompletableFuture<>();

        @Override
        public void onMessage(WebSocket socket, String message) {
            text.append(message);
            socket.request();
        }

        @Override
        public void onMessage(WebSocket socket, ByteBuffer message) {
            text.append(UTF_8.decode(message));
            socket.request();
        }

        @Override
        public void onClose(WebSocket socket, int code, String reason) {
            all.complete(text.toString());
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            all.completeExceptionally(error);
        }
    }

    private static String read(ClusterFixture cluster, String path, String protocol)
            throws InterruptedException, ExecutionException, TimeoutException {
        var messageCollector = new MessageCollector();
        String server = cluster.client().getMasterUrl().toString().replaceFirst("/$", "");
        var socket =
                cluster.client()
                        .getHttpClient()
                        .newWebSocketBuilder()
                        .uri(URI.create(server + path))
                        .subprotocol(protocol)
                        .buildAsync(messageCollector)
                        .get(60, TimeUnit.SECONDS);
        try {
            return messageCollector.all.get(60, TimeUnit.SECONDS);
        } finally {
            socket.sendClose(1000, "");
        }
    }

    private static void command(ClusterFixture cluster) throws Exception {
        PodFixtures.create(cluster, "pod", "pod", PodFixtures.SPEC);
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        String query = "/exec?stdout=1&stderr=1&container=main&command=echo&command=remote+text";
        String seen = read(cluster, PodFixtures.path(cluster, "pod") + query, "channel.k8s.io");
        // In channel.k8s.io, each message starts with its stream number; 1 is stdout.
        ShortLivedPods.contains(seen, "\u0001remote text\n");
    }

    private static void log(ClusterFixture cluster) throws Exception {
        ShortLivedPods.of(cluster, "", "", "echo text of the container");
        String path = PodFixtures.path(cluster, "pod") + "/log?container=main";
        Expect.same("text of the container\n", read(cluster, path, "binary.k8s.io"), "the log");
    }
}
