package dev.kaptan.differential.node;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.connect.ClientConfigReader;
import dev.kaptan.client.connect.Credentials;

import io.fabric8.kubernetes.client.internal.SSLUtils;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Opens the streams of the Pod {@code default/box}, and describes what arrives. */
final class StreamProbe implements AutoCloseable {
    static final String V5 = "v5.channel.k8s.io";
    static final String V4 = "v4.channel.k8s.io";

    private static final long TIMEOUT_SECONDS = 60;
    private static final int MAX_SHOWN = 200;

    private final HttpClient http;
    private final String pod;

    StreamProbe(Path kubeconfig) {
        var config = ClientConfigReader.read(new Credentials.Kubeconfig(kubeconfig, null));
        try {
            var tls =
                    SSLUtils.sslContext(
                            SSLUtils.keyManagers(config), SSLUtils.trustManagers(config));
            http =
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .proxy(HttpClient.Builder.NO_PROXY)
                            .sslContext(tls)
                            .build();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        pod = config.getMasterUrl().replaceAll("/$", "") + "/api/v1/namespaces/default/pods/box/";
    }

    /** Returns the path of an exec with stdout and stderr. */
    static String exec(String script, String moreParameters) {
        return "exec?stdout=true&stderr=true&command=sh&command=-c&command="
                + URLEncoder.encode(script, StandardCharsets.UTF_8)
                + moreParameters;
    }

    static ByteBuffer message(int channel, String text) {
        return ByteBuffer.wrap(((char) channel + text).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the status code, and the body of a success. */
    JsonNode get(String path, String accept) throws IOException, InterruptedException {
        var response =
                http.send(
                        HttpRequest.newBuilder(URI.create(pod + path))
                                .header("Accept", accept)
                                .build(),
                        BodyHandlers.ofString());
        var result = Json.object().put("code", response.statusCode());
        return response.statusCode() == 200
                ? result.put("body", response.body().replaceAll("\\d{4}-\\S+Z ", "TIME "))
                : result;
    }

    /**
     * Returns the subprotocol, the first message's size and the content of each channel, once the
     * server closes.
     */
    JsonNode stream(String path, List<String> protocols, Consumer<WebSocket> client) {
        var builder = http.newWebSocketBuilder();
        if (!protocols.isEmpty()) {
            builder.subprotocols(
                    protocols.getFirst(), protocols.stream().skip(1).toArray(String[]::new));
        }
        var receiver = new Receiver();
        WebSocket socket;
        try {
            socket =
                    builder.buildAsync(URI.create(pod.replaceFirst("http", "ws") + path), receiver)
                            .join();
        } catch (CompletionException e) {
            return Json.object()
                    .put(
                            "code",
                            ((WebSocketHandshakeException) e.getCause())
                                    .getResponse()
                                    .statusCode());
        }
        try {
            client.accept(socket);
            boolean closed =
                    receiver.closed
                            .completeOnTimeout(false, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            .join();
            return receiver.describe()
                    .put("protocol", socket.getSubprotocol())
                    .put("closed", closed);
        } finally {
            socket.abort();
        }
    }

    private static final class Receiver implements WebSocket.Listener {
        private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
        private final Map<Integer, StringBuilder> channels = new TreeMap<>();
        private final StringBuilder message = new StringBuilder();
        private final ObjectNode first = Json.object();

        @Override
        public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
            return add(
                    socket,
                    StandardCharsets.ISO_8859_1.decode(data),
                    last,
                    UnaryOperator.identity());
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            return add(
                    socket,
                    data,
                    last,
                    text ->
                            (char) (text.charAt(0) - '0')
                                    + new String(
                                            Base64.getDecoder().decode(text.substring(1)),
                                            StandardCharsets.ISO_8859_1));
        }

        private synchronized CompletionStage<?> add(
                WebSocket socket, CharSequence data, boolean last, UnaryOperator<String> decode) {
            message.append(data);
            if (last && !message.isEmpty()) {
                var whole = decode.apply(message.toString());
                if (channels.isEmpty()) {
                    first.put("channel", (int) whole.charAt(0)).put("bytes", whole.length() - 1);
                }
                channels.computeIfAbsent((int) whole.charAt(0), _ -> new StringBuilder())
                        .append(whole, 1, whole.length());
                message.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            closed.complete(true);
            return null;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            closed.complete(true);
        }

        synchronized ObjectNode describe() {
            var result = Json.object().set("first", first);
            channels.forEach((channel, content) -> {
                var text = content.toString();
                if (text.startsWith("{")) {
                    var status = Json.parse(text);
                    var reason = Json.text(status, "reason");
                    result.put("status", Json.text(status, "status"))
                            .put(
                                    "exit code",
                                    reason.equals("NonZeroExitCode")
                                            ? status.at("/details/causes/0/message").asString()
                                            : "");
                } else if (!text.isEmpty()) {
                    result.put(
                            "channel" + channel,
                            text.length() > MAX_SHOWN ? text.length() + " bytes" : text);
                }
            });
            return result;
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
