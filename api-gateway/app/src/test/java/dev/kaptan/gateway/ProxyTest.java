package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.testing.HeadlessBrowser;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;

/** Tests proxying requests through the gateway to a fake backend. */
class ProxyTest {

    private static final String PROXY = "/api/v1/namespaces/default/pods/web/proxy";

    @TempDir static Path folder;
    private static final ScriptedEngine engine = new ScriptedEngine();
    private static TestGateway gateway;

    private final BlockingQueue<String> heads = new LinkedBlockingQueue<>();
    private ServerSocket server;

    @BeforeAll
    static void start() throws IOException {
        gateway = TestGateway.start(folder, config -> engine);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private interface ConnectionScript {
        void run(InputStream in, OutputStream out) throws Exception;
    }

    /** Routes a path below the proxy to the port of {@link #server}. */
    private void route(String path) {
        engine.on(
                PROXY + path,
                request ->
                        new ApiResponse.Proxy(
                                false, "127.0.0.1", server.getLocalPort(), null, PROXY, path));
    }

    /** Serves one request for a path below the proxy. */
    private void serve(String path, ConnectionScript connectionScript) {
        route(path);
        Thread.startVirtualThread(() -> {
            try (var socket = server.accept()) {
                var in = new BufferedInputStream(socket.getInputStream());
                heads.add(FakeKubelet.head(in));
                connectionScript.run(in, socket.getOutputStream());
            } catch (Exception e) {
                heads.add("the client left: " + e.getMessage());
            }
        });
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(ISO_8859_1));
        out.flush();
    }

    private String head() throws InterruptedException {
        return String.valueOf(heads.poll(30, TimeUnit.SECONDS));
    }

    @Test
    void forwardsARequestWithoutItsCredentials() throws Exception {
        serve(
                "/a/b",
                (in, out) ->
                        write(
                                out,
                                "HTTP/1.1 418 Teapot\r\nSet-Cookie: a=1\r\nSet-Cookie: b=2\r\n"
                                        + "Connection: X-Hop\r\nX-Hop: 1\r\nContent-Length: 2\r\n"
                                        + "\r\nno"));
        var request =
                gateway.request(PROXY + "/a/b?x=1&y=%20")
                        .header("X-Mine", "yes")
                        .header("Authorization", "Basic c2VjcmV0")
                        .DELETE()
                        .build();
        var response = gateway.admin().send(request, BodyHandlers.ofString());
        assertThat(head())
                .startsWith("DELETE /a/b?x=1&y=%20 HTTP/1.1\r\n")
                .containsIgnoringCase("x-mine: yes")
                .contains("X-Forwarded-Uri: " + PROXY + "/a/b")
                .doesNotContainIgnoringCase("authorization");
        assertThat(response.statusCode()).isEqualTo(418);
        assertThat(response.body()).isEqualTo("no");
        assertThat(response.headers().allValues("Set-Cookie"))
                .containsExactly("a=1; Path=" + PROXY, "b=2; Path=" + PROXY);
        assertThat(response.headers().firstValue("X-Hop")).isEmpty();
    }

    @Test
    void aBackendChangesNothingBeyondItsOwnPath() throws Exception {
        serve(
                "/page",
                (in, out) ->
                        write(
                                out,
                                """
                                HTTP/1.1 204 No Content\r
                                Content-Security-Policy: sandbox allow-scripts allow-same-origin\r
                                Set-Cookie: a=1; PATH = /; Domain=localhost; HttpOnly;path=/ui\r
                                Service-Worker-Allowed: /\r
                                Clear-Site-Data: "*"\r
                                Strict-Transport-Security: max-age=60\r
                                \r
                                """));

        var headers = gateway.get(gateway.admin(), PROXY + "/page").headers();

        assertThat(headers.allValues("Content-Security-Policy"))
                .anyMatch(policy -> policy.startsWith("sandbox ") && !policy.contains("origin"));
        assertThat(headers.allValues("Set-Cookie")).containsExactly("a=1; HttpOnly; Path=" + PROXY);
        assertThat(headers.map())
                .doesNotContainKeys(
                        "service-worker-allowed", "clear-site-data", "strict-transport-security");
    }

    @Test
    @Tag("integration")
    void aProxiedPageRunsWithoutTheStorageOfTheWebUi() throws Exception {
        var page =
                """
                HTTP/1.1 200 OK\r
                Content-Type: text/html\r
                Content-Security-Policy: sandbox allow-scripts allow-same-origin\r
                Set-Cookie: a=1; Path=/\r
                \r
                <p></p><script>
                const attempt = read => { try { return read(); } catch (e) { return e.name; } };
                document.querySelector("p").textContent = "got " + attempt(() => sessionStorage.marker)
                    + " and " + attempt(() => navigator.serviceWorker);
                </script>
                """;
        engine.grant("system:anonymous", "get", "pods", "web");
        HeadlessBrowser.uninterrupted(() -> {
            try (var browser = new HeadlessBrowser(folder)) {
                browser.open(gateway.uri("/ui/icon.svg"));
                browser.evaluate("sessionStorage.marker = 'of the UI'");
                serve("/page", (in, out) -> write(out, page));

                browser.open(gateway.uri(PROXY + "/page"));

                browser.awaitText("p", "got SecurityError and SecurityError");
                browser.open(gateway.uri("/ui/icon.svg"));
                assertThat(browser.evaluate("sessionStorage.marker + document.cookie"))
                        .isEqualTo("of the UI");
            }
        });
    }

    /** HTTP/2 has {@code :authority} in place of the header. */
    @ParameterizedTest
    @EnumSource
    void forwardsTheHostThatTheClientAskedFor(HttpClient.Version version) throws Exception {
        serve("/host", (in, out) -> write(out, "HTTP/1.1 204 No Content\r\n\r\n"));

        var request = gateway.request(PROXY + "/host").version(version).build();

        assertThat(gateway.admin().send(request, BodyHandlers.discarding()).version())
                .isEqualTo(version);
        assertThat(head())
                .containsOnlyOnce("Host:")
                .contains("\r\nHost: 127.0.0.1:" + gateway.port() + "\r\n");
    }

    @Test
    void streamsLargeBodiesBothWays() throws Exception {
        var sent = new byte[5 << 20];
        new Random(7).nextBytes(sent);
        serve(
                "/echo",
                (in, out) -> {
                    write(out, "HTTP/1.1 200 OK\r\nContent-Length: " + sent.length + "\r\n\r\n");
                    out.write(in.readNBytes(sent.length));
                    out.flush();
                });
        var request = gateway.request(PROXY + "/echo").POST(BodyPublishers.ofByteArray(sent));
        var response = gateway.admin().send(request.build(), BodyHandlers.ofByteArray());
        assertThat(response.body()).isEqualTo(sent);
    }

    @Test
    void forwardsBodiesOfUnknownLengthInChunks() throws Exception {
        serve(
                "/chunks",
                (in, out) -> {
                    var body = new StringBuilder();
                    while (!body.toString().endsWith("0\r\n\r\n")) {
                        body.append((char) in.read());
                    }
                    heads.add(body.toString());
                    write(out, "HTTP/1.1 204 No Content\r\n\r\n");
                });
        var body = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream("ab".getBytes()));
        var request =
                gateway.request(PROXY + "/chunks").version(HttpClient.Version.HTTP_1_1).PUT(body);
        var response = gateway.admin().send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(head()).contains("Transfer-Encoding: chunked");
        assertThat(head()).isEqualTo("2\r\nab\r\n0\r\n\r\n");
    }

    @Test
    void respondsWhileTheClientIsStillSending() throws Exception {
        serve("/no", (in, out) -> write(out, "HTTP/1.1 413 Too Large\r\n\r\nenough"));
        var request =
                gateway.request(PROXY + "/no")
                        .POST(BodyPublishers.ofByteArray(new byte[20 << 20]))
                        .build();
        try {
            var response = gateway.admin().send(request, BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(413);
        } catch (IOException reset) {
            // HTTP allows the server to close, and the client may notice that before it reads the
            // response.
            assertThat(head()).startsWith("POST /no");
        }
    }

    /** A client whose upload fails may discard the response. */
    @Test
    void anEarlyResponseDoesNotEndTheUpload() throws Exception {
        var uploaded = new CountDownLatch(1);
        serve(
                "/early",
                (in, out) -> {
                    write(out, "HTTP/1.1 413 Too Large\r\nContent-Length: 6\r\n\r\nenough");
                    uploaded.await();
                });

        try {
            assertThat(
                            new RawHttpsClient(gateway, "CN=admin,O=system:masters")
                                    .upload(PROXY + "/early", 32 << 20))
                    .isEqualTo(32 << 20);
        } finally {
            uploaded.countDown();
        }
        assertThat(head()).startsWith("POST /early");
    }

    @Test
    void keepsRedirectsWithinTheProxy() throws Exception {
        serve(
                "/old",
                (in, out) -> write(out, "HTTP/1.1 302 Found\r\nLocation: /new?a=b#c\r\n\r\n"));
        var response = gateway.get(gateway.admin(), PROXY + "/old");
        assertThat(response.headers().firstValue("Location")).contains(PROXY + "/new?a=b#c");
        serve(
                "/out",
                (in, out) ->
                        write(out, "HTTP/1.1 302 Found\r\nLocation: https://else.where/\r\n\r\n"));
        response = gateway.get(gateway.admin(), PROXY + "/out");
        assertThat(response.headers().firstValue("Location")).contains("https://else.where/");
    }

    /** Upstream's conformance test "should proxy through a service and a pod" expects this. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rewritesHtmlLinksToStayWithinTheProxy(boolean compressed) throws Exception {
        var page = new ByteArrayOutputStream();
        try (var text = compressed ? new GZIPOutputStream(page) : page) {
            write(text, "<a href=\"/rewriteme\">test</a>");
        }
        servePage("text/html; charset=utf-8", compressed ? "gzip" : "identity", page.toByteArray());

        var response = gateway.get(gateway.admin(), PROXY + "/page");

        assertThat(response.body()).isEqualTo("<a href=\"" + PROXY + "/rewriteme\">test</a>");
        assertThat(response.headers().firstValue("Content-Encoding")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"text/plain, identity", "text/html, br"})
    void doesNotRewriteContentThatItCannotParseAsHtml(String type, String encoding)
            throws Exception {
        servePage(type, encoding, "<a href=/b>".getBytes(ISO_8859_1));

        var response = gateway.get(gateway.admin(), PROXY + "/page");

        assertThat(response.body()).isEqualTo("<a href=/b>");
        assertThat(response.headers().firstValue("Content-Encoding")).contains(encoding);
    }

    @Test
    void forwardsTheHeadOfACompressedPage() throws Exception {
        servePage("text/html", "gzip", new byte[0]);
        var request = gateway.request(PROXY + "/page").HEAD().build();

        assertThat(gateway.admin().send(request, BodyHandlers.ofString()).statusCode())
                .isEqualTo(200);
    }

    private void servePage(String type, String encoding, byte[] body) {
        String head =
                "HTTP/1.1 200 OK\r\n"
                        + "Content-Type: %s\r\n"
                        + "Content-Encoding: %s\r\n"
                        + "Content-Length: %d\r\n\r\n";
        serve(
                "/page",
                (in, out) ->
                        write(
                                out,
                                head.formatted(type, encoding, body.length)
                                        + new String(body, ISO_8859_1)));
    }

    @Test
    void proxiesToTheBackendsRoot() throws Exception {
        engine.on(PROXY, request -> new ApiResponse.Proxy(false, "127.0.0.1", 1, null, PROXY, ""));
        var response = gateway.get(gateway.admin(), PROXY + "?q=1");
        assertThat(response.statusCode()).isEqualTo(301);
        assertThat(response.headers().firstValue("Location")).contains(PROXY + "/?q=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
    void sendsOtherMethodsToTheBackendsRootWithoutARedirect(String method) throws Exception {
        serve("", (in, out) -> write(out, "HTTP/1.1 204 No Content\r\n\r\n"));
        var request =
                gateway.request(PROXY).method(method, HttpRequest.BodyPublishers.noBody()).build();
        assertThat(gateway.admin().send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(204);
        assertThat(heads.take()).startsWith(method + " / HTTP/1.1");
    }

    @Test
    void reportsAnUnreachableBackend() throws Exception {
        route("/"); // a thread in accept() would keep the closed port open for a moment
        server.close();
        var response = gateway.get(gateway.admin(), PROXY + "/");
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).contains("error trying to reach service: dial tcp 127.0.0.1:");
    }

    @Test
    void passesWebSocketsThrough() throws Exception {
        serve(
                "/ws",
                (in, out) -> {
                    NodeStreamTest.handshake(heads.element(), out);
                    out.write(new byte[] {(byte) 0x81, 2, 'h', 'i'});
                    out.flush();
                    in.read();
                });
        var heard = new LinkedBlockingQueue<String>();
        var socket =
                webSocket(
                        new WebSocket.Listener() {
                            @Override
                            public @Nullable CompletionStage<?> onText(
                                    WebSocket from, CharSequence text, boolean last) {
                                heard.add(text.toString());
                                return null;
                            }
                        });
        assertThat(heard.poll(30, TimeUnit.SECONDS)).isEqualTo("hi");
        socket.abort();
        assertThat(head()).startsWith("GET /ws HTTP/1.1").contains("Upgrade: websocket");
    }

    @Test
    void forwardsTheBackendsRejectionOfAWebSocket() {
        serve("/ws", (in, out) -> write(out, "HTTP/1.1 403 Forbidden\r\n\r\n"));
        assertThatThrownBy(() -> webSocket(new WebSocket.Listener() {}))
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOf(WebSocketHandshakeException.class);
    }

    private static WebSocket webSocket(WebSocket.Listener listener) {
        return gateway.admin()
                .newWebSocketBuilder()
                .subprotocols("v5.channel.k8s.io")
                .buildAsync(
                        URI.create("wss://127.0.0.1:" + gateway.port() + PROXY + "/ws"), listener)
                .join();
    }
}
