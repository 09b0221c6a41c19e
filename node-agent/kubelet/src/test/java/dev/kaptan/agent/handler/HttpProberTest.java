package dev.kaptan.agent.handler;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.HTTPGetActionBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

@Timeout(60)
class HttpProberTest {

    /** Responds to one request. */
    private interface Responder {
        void write(String requestLine, OutputStream out) throws IOException;
    }

    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private ServerSocket server;
    private volatile Responder responder;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                serveOne();
            }
        });
    }

    private void serveOne() {
        try (var socket = server.accept()) {
            var in = socket.getInputStream();
            var request = new StringBuilder();
            while (request.indexOf("\r\n\r\n") < 0) {
                int next = in.read();
                if (next < 0) {
                    throw new IOException("the client left early");
                }
                request.append((char) next);
            }
            requests.add(request.toString());
            responder.write(request.substring(0, request.indexOf("\r")), socket.getOutputStream());
        } catch (IOException gone) {
            requests.add("gone");
        }
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private static Responder text(String text) {
        return (request, out) -> out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private ProbeOrHookResult check(HTTPGetAction get, Duration timeout) {
        return check(get, server.getLocalPort(), timeout);
    }

    private static ProbeOrHookResult check(HTTPGetAction get, int port, Duration timeout) {
        get.setPort(new IntOrString(port));
        var container = PodContainer.mainContainers(pod("Always", container("a"))).getFirst();
        return HttpProber.probe(
                get,
                new ProbeOrHookTarget(container, "id", "127.0.0.1"),
                "kube-probe/1.37",
                timeout);
    }

    private ProbeOrHookResult check(String path) {
        return check(new HTTPGetActionBuilder().withPath(path).build(), Duration.ofSeconds(30));
    }

    @Test
    void limitsTheSizeOfResponseHeaders() {
        responder =
                (request, out) -> {
                    out.write("HTTP/1.1 200 ".getBytes(StandardCharsets.US_ASCII));
                    for (var piece = new byte[64 * 1024]; ; ) {
                        out.write(piece);
                    }
                };
        assertThat(check("/").message()).endsWith("headers exceeded 1048576 bytes; aborted");
    }

    @Test
    void timesOutOnAnEndlessResponse() {
        responder =
                (request, out) -> {
                    while (!server.isClosed()) {
                        out.write('H');
                        out.flush();
                        pause();
                    }
                };
        var handlerResult = check(new HTTPGetActionBuilder().build(), Duration.ofMillis(300));
        assertThat(handlerResult.success()).isFalse();
        assertThat(handlerResult.message()).contains("context deadline exceeded");
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(20);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @Test
    void rejectsHeaderInjection() {
        responder = text("HTTP/1.1 200 OK\r\n\r\n");
        var get = new HTTPGetActionBuilder().addNewHttpHeader("X-A", "b\r\nX-C: d").build();
        assertThat(check(get, Duration.ofSeconds(30)).message())
                .endsWith("net/http: invalid header field value for \"X-A\"");
        assertThat(check("/a b\r\nX-C: d").success()).isTrue();
        assertThat(requests.getLast()).startsWith("GET /a%20b%0D%0AX-C:%20d HTTP/1.1\r\n");
    }

    @Test
    void sendsDefaultHeadersUnlessTheProbeSetsThem() {
        responder = text("HTTP/1.1 204 No Content\r\n\r\n");
        var get =
                new HTTPGetActionBuilder()
                        .addNewHttpHeader("host", "example.com")
                        .addNewHttpHeader("User-Agent", "mine")
                        .build();
        assertThat(check(get, Duration.ofSeconds(30)).success()).isTrue();
        assertThat(requests.getLast())
                .isEqualTo(
                        "GET / HTTP/1.1\r\nHost: example.com\r\nUser-Agent: mine\r\n"
                                + "Accept: */*\r\nConnection: close\r\n\r\n");
    }

    @Test
    void followsRedirectsOnTheSameHostOnly() {
        responder =
                (request, out) ->
                        out.write(
                                (request.startsWith("GET /old ")
                                                ? "HTTP/1.1 302 Found\r\nLocation: /new?a=1\r\n\r\n"
                                                : "HTTP/1.1 500 No\r\n\r\n")
                                        .getBytes(StandardCharsets.US_ASCII));
        assertThat(check("/old").message()).isEqualTo("HTTP probe failed with statuscode: 500");
        assertThat(requests.getLast()).startsWith("GET /new?a=1 ");
        responder =
                text(
                        "HTTP/1.1 302 Found\r\n"
                                + "Location: http://example.com/\r\n"
                                + "Content-Length: 5\r\n\r\n"
                                + "Moved");
        assertThat(check("/"))
                .isEqualTo(
                        ProbeOrHookResult.successWithWarning(
                                "Probe terminated redirects, Response body: Moved"));
        responder = text("HTTP/1.1 302 Found\r\nLocation: mailto:a@b\r\n\r\n");
        assertThat(check("/").success()).isTrue();
        responder = text("HTTP/1.1 302 Found\r\nLocation: /again\r\n\r\n");
        assertThat(check("/").message()).endsWith("stopped after 10 redirects");
    }

    @Test
    void reportsAMissingListener() throws IOException {
        var closed = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        int port = closed.getLocalPort();
        closed.close();
        assertThat(check(new HTTPGetAction(), port, Duration.ofSeconds(30)).message())
                .isEqualTo(
                        "Get \"http://127.0.0.1:%d/\": dial tcp 127.0.0.1:%d: connect: connection refused"
                                .formatted(port, port));
    }
}
