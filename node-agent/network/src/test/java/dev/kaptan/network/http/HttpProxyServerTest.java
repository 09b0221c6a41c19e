package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.plugin.cache.ObjectKey;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Sends real requests through the proxy to real servers. */
class HttpProxyServerTest {

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Keyed by Service name. */
    private final Map<String, List<BackendEndpoint>> servers = new HashMap<>();

    private final Set<Integer> closedPorts = ConcurrentHashMap.newKeySet();
    private final HttpProxyServer server =
            new HttpProxyServer(this::choose, (address, port, _) -> !closedPorts.contains(port));
    private final int port = server.open(HttpProxyServerTest::route, null);

    private BackendEndpoint choose(ServiceBackend serviceBackend, List<BackendEndpoint> tried) {
        return servers.getOrDefault(serviceBackend.service().name(), List.of()).stream()
                .filter(each -> !tried.contains(each))
                .findFirst()
                .orElse(null);
    }

    /** Routes /NAME to the Service with that name. */
    private static RoutingDecision route(IncomingRequest request) {
        var name = request.path().split("/", 3)[1];
        return List.of("a", "b", "gone").contains(name)
                ? RoutingDecision.forwardTo(
                        new ServiceBackend(new ObjectKey("default", name), null, 80))
                : new RoutingDecision.Reject(404, "nothing");
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private void serve(String service, HttpHandler handler) throws IOException {
        var http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 1_000);
        http.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        http.createContext("/", handler);
        http.start();
        open.push(() -> http.stop(0));
        add(service, http.getAddress().getPort());
    }

    private void add(String service, int port) {
        servers.computeIfAbsent(service, absent -> new ArrayList<>())
                .add(new BackendEndpoint("127.0.0.1", port));
    }

    private static int unusedPort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(2));
    }

    private static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Test
    void forwardsARequestUnchangedAndIdentifiesTheClient() throws Exception {
        serve(
                "a",
                exchange -> {
                    var headers = exchange.getRequestHeaders();
                    exchange.getResponseHeaders().add("Set-Cookie", "one=1");
                    exchange.getResponseHeaders().add("Set-Cookie", "two=2");
                    exchange.getResponseHeaders().add("Content-Encoding", "gzip");
                    var seen =
                            String.join(
                                    " ",
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI().toString(),
                                    headers.getFirst("X-Forwarded-For"),
                                    headers.getFirst("X-Forwarded-Proto"),
                                    headers.getFirst("X-Own"),
                                    String.valueOf(headers.getFirst("User-agent")),
                                    String.valueOf(
                                            headers.getFirst("Host")
                                                    .equals(headers.getFirst("X-Forwarded-Host"))));
                    respond(exchange, 418, seen.getBytes());
                });
        var response =
                client.send(
                        to("/a/%2F/x?q=%20&r")
                                .method("PATCH", BodyPublishers.noBody())
                                .header("X-Forwarded-For", "6.6.6.6")
                                .header("X-Own", "mine")
                                .header("User-Agent", "me")
                                .build(),
                        BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(418);
        assertThat(response.body()).isEqualTo("PATCH /a/%2F/x?q=%20&r 127.0.0.1 http mine me true");
        assertThat(response.headers().allValues("Set-Cookie")).containsExactly("one=1", "two=2");
        assertThat(response.headers().firstValue("Content-Encoding")).contains("gzip");
    }

    /** A backend would resolve the first paths to /gone, which a rule may not expose. */
    @ParameterizedTest
    @CsvSource({
        "/a/../gone, 400",
        "/a/%2E./gone, 400",
        "/a/..;x/gone, 400",
        "/a/..%2fgone, 400",
        "/a/b/.., 400",
        "/a/./b, 400",
        "/a/.well-known/b..c/.../%2F, 200"
    })
    void rejectsPathsThatEscapeARulesPrefix(String path, int status) throws Exception {
        serve("a", exchange -> respond(exchange, 200, new byte[0]));
        assertThat(client.send(to(path).build(), BodyHandlers.discarding()).statusCode())
                .isEqualTo(status);
    }

    @Test
    void streamsLargeBodiesInBothDirections() throws Exception {
        serve("a", exchange -> respond(exchange, 200, exchange.getRequestBody().readAllBytes()));
        var body = new byte[20_000_000];
        new java.util.SplittableRandom(1).nextBytes(body);
        var known = client.send(post(BodyPublishers.ofByteArray(body)), BodyHandlers.ofByteArray());
        assertThat(known.body()).isEqualTo(body);
        var chunked =
                client.send(
                        post(
                                BodyPublishers.ofInputStream(
                                        () -> new java.io.ByteArrayInputStream(body))),
                        BodyHandlers.ofByteArray());
        assertThat(chunked.body()).isEqualTo(body);
    }

    private HttpRequest post(HttpRequest.BodyPublisher body) {
        return to("/a").POST(body).build();
    }

    /** Otherwise a few slow clients could hold connections and memory indefinitely. */
    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 9", "Transfer-Encoding: chunked"})
    void aClientThatStopsSendingItsBodyLosesTheConnection(String length) throws Exception {
        serve("a", exchange -> respond(exchange, 200, exchange.getRequestBody().readAllBytes()));
        var impatient =
                new HttpProxyServer(
                        this::choose,
                        (_, _, _) -> true,
                        Duration.ofMillis(300),
                        ExternalNameResolver.SYSTEM,
                        ChannelBudget.PROCESS);
        open.push(impatient);
        try (var socket =
                new Socket("127.0.0.1", impatient.open(HttpProxyServerTest::route, null))) {
            socket.setSoTimeout(60_000);
            var begun = "POST /a HTTP/1.1\r\nHost: h\r\n" + length + "\r\n\r\n1\r\nx";
            socket.getOutputStream().write(begun.getBytes());
            assertThat(new String(socket.getInputStream().readAllBytes()))
                    .startsWith("HTTP/1.1 408 ")
                    .contains("sent no request body data");
        }
    }

    @Test
    void streamsAResponseWithoutBuffering() throws Exception {
        var read = new CountDownLatch(1);
        serve(
                "a",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write("first\n".getBytes());
                    exchange.getResponseBody().flush();
                    try {
                        read.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    exchange.getResponseBody().write("second\n".getBytes());
                    exchange.close();
                });
        var response = client.send(to("/a").build(), BodyHandlers.ofInputStream());
        var lines = new BufferedReader(new InputStreamReader(response.body()));
        assertThat(lines.readLine()).isEqualTo("first");
        read.countDown();
        assertThat(lines.readLine()).isEqualTo("second");
        assertThat(lines.readLine()).isNull();
    }

    /** A deleted Pod stays in the endpoints briefly. */
    @Test
    void retriesOnAnotherServerWhenTheFirstFails() throws Exception {
        add("a", unusedPort());
        serve("a", exchange -> respond(exchange, 200, exchange.getRequestBody().readAllBytes()));
        var response = client.send(post(BodyPublishers.ofString("body")), BodyHandlers.ofString());
        assertThat(response.body()).isEqualTo("body");
    }

    /** The server closes each pooled connection when it is reused. */
    @Test
    void retriesOnANewConnectionWhenPooledOnesAreStale() throws Exception {
        int kept = 5;
        var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        open.push(listener);
        add("a", listener.getLocalPort());
        var requestCount = new AtomicInteger();
        var together = new CyclicBarrier(kept);
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        while (true) {
                            var socket = listener.accept();
                            Thread.ofVirtual()
                                    .start(() -> respondOnce(socket, requestCount, together));
                        }
                    } catch (IOException e) {
                        // the test is over
                    }
                });
        var first =
                IntStream.range(0, kept)
                        .mapToObj(
                                i -> client.sendAsync(to("/a").build(), BodyHandlers.discarding()))
                        .toList();
        for (var each : first) {
            assertThat(each.get().statusCode()).isEqualTo(200);
        }
        assertThat(status("/a")).isEqualTo(200);
    }

    /** Counts requests, because the proxy may open one more connection than it needs. */
    private static void respondOnce(
            Socket connection, AtomicInteger requestCount, CyclicBarrier together) {
        try (var socket = connection) {
            head(socket.getInputStream());
            if (requestCount.incrementAndGet() <= together.getParties()) {
                together.await();
            }
            socket.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes());
            head(socket.getInputStream());
        } catch (IOException | InterruptedException | BrokenBarrierException e) {
            // the test is over, or the proxy closed the connection
        }
    }

    @Test
    void aSlowServerDoesNotDelayOthers() throws Exception {
        var release = new CountDownLatch(1);
        serve(
                "a",
                exchange -> {
                    try {
                        release.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    respond(exchange, 200, new byte[0]);
                });
        serve("b", exchange -> respond(exchange, 200, "b".getBytes()));
        var slow =
                IntStream.range(0, 600)
                        .mapToObj(
                                i -> client.sendAsync(to("/a").build(), BodyHandlers.discarding()))
                        .toList();
        Thread.sleep(500);
        for (int i = 0; i < 20; i++) {
            assertThat(client.send(to("/b").build(), BodyHandlers.ofString()).body())
                    .isEqualTo("b");
        }
        assertThat(slow).noneMatch(java.util.concurrent.CompletableFuture::isDone);
        release.countDown();
        for (var each : slow) {
            assertThat(each.get().statusCode()).isEqualTo(200);
        }
    }

    @Test
    void errorsExplainWhatIsMissing() throws Exception {
        add("a", unusedPort());
        assertThat(status("/elsewhere")).isEqualTo(404);
        assertThat(client.send(to("/elsewhere").build(), BodyHandlers.ofString()).body())
                .isEqualTo("404 Not Found: nothing\n");
        assertThat(status("/gone")).isEqualTo(503);
        assertThat(status("/a")).isIn(502, 503);
        serve("b", exchange -> respond(exchange, 200, new byte[0]));
        assertThat(status("/b")).isEqualTo(200);
        servers.get("b").forEach(each -> closedPorts.add(each.port()));
        assertThat(status("/b")).isEqualTo(503);
    }

    @Test
    void skipsAPodThatANetworkPolicyBlocks() throws Exception {
        serve("a", exchange -> respond(exchange, 500, new byte[0]));
        serve("a", exchange -> respond(exchange, 200, new byte[0]));
        closedPorts.add(servers.get("a").getFirst().port());
        assertThat(status("/a")).isEqualTo(200);
    }

    private int status(String path) throws Exception {
        return client.send(to(path).build(), BodyHandlers.discarding()).statusCode();
    }

    @Test
    void anUpgradedConnectionPassesEveryByte() throws Exception {
        var listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        open.push(listener);
        add("a", listener.getLocalPort());
        Thread.ofVirtual().start(() -> echoUpgraded(listener));
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            var head =
                    "GET /a/chat HTTP/1.1\r\nHost: h\r\nConnection: keep-alive, Upgrade\r\n"
                            + "Upgrade: websocket\r\nSec-WebSocket-Key: x\r\n\r\nearly";
            socket.getOutputStream().write(head.getBytes());
            var response = head(socket.getInputStream());
            assertThat(response)
                    .startsWith("HTTP/1.1 101 ")
                    .containsIgnoringCase("Upgrade: websocket")
                    .contains("Sec-WebSocket-Accept: y");
            assertThat(socket.getInputStream().readNBytes(5)).isEqualTo("early".getBytes());
            socket.getOutputStream().write(new byte[] {0, -1, 13, 10});
            assertThat(socket.getInputStream().readNBytes(4)).containsExactly(0, -1, 13, 10);
        }
    }

    @Test
    void aRejectedUpgradeReturnsTheReason() throws Exception {
        var listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        open.push(listener);
        add("a", listener.getLocalPort());
        Thread.ofVirtual().start(() -> rejectUpgrade(listener));
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            var head =
                    "GET /a HTTP/1.1\r\nHost: h\r\nConnection: Upgrade, close\r\n"
                            + "Upgrade: websocket\r\n\r\n";
            socket.getOutputStream().write(head.getBytes());
            assertThat(head(socket.getInputStream())).startsWith("HTTP/1.1 403 ");
            assertThat(new String(socket.getInputStream().readAllBytes())).contains("first log in");
        }
    }

    /** Responds with a body of unknown length, as most frameworks do. */
    private static void rejectUpgrade(ServerSocket listener) {
        try (var socket = listener.accept()) {
            head(socket.getInputStream());
            socket.getOutputStream()
                    .write(
                            ("HTTP/1.1 403 Forbidden\r\nTransfer-Encoding: chunked\r\n\r\n"
                                            + "c\r\nfirst log in\r\n0\r\n\r\n")
                                    .getBytes());
        } catch (IOException e) {
            // the test is over
        }
    }

    private static void echoUpgraded(ServerSocket listener) {
        try (var socket = listener.accept()) {
            var request = head(socket.getInputStream());
            var accept = request.contains("Sec-WebSocket-Key: x") ? "y" : "none";
            socket.getOutputStream()
                    .write(
                            ("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\n"
                                            + "Upgrade: websocket\r\nSec-WebSocket-Accept: "
                                            + accept
                                            + "\r\n\r\n")
                                    .getBytes());
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            // the test is over
        }
    }

    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("ended after " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
