package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.plugin.cache.ObjectKey;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** The backend receives the request target that the router matched, byte for byte. */
@Tag("integration")
class RequestTargetTest {

    private static final String PLAIN = "Connection: close\r\n";
    private static final String UPGRADE = "Connection: Upgrade, close\r\nUpgrade: websocket\r\n";

    private ServerSocket backend;
    private HttpProxyServer proxy;
    private int port;
    private volatile String rewrite;
    private volatile String matched;
    private volatile String received;

    @BeforeEach
    void start() throws IOException {
        backend = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
        var backendEndpoint = new BackendEndpoint("127.0.0.1", backend.getLocalPort());
        proxy = new HttpProxyServer((serviceBackend, tried) -> backendEndpoint, (_, _, _) -> true);
        port = proxy.open(this::route, null);
    }

    @AfterEach
    void stop() throws IOException {
        proxy.close();
        backend.close();
    }

    private RoutingDecision route(IncomingRequest request) {
        matched = request.target();
        var serviceBackend = new ServiceBackend(new ObjectKey("default", "web"), null, 80);
        return new RoutingDecision.Forward(
                serviceBackend, rewrite, headers -> {}, headers -> {}, ForwardOptions.DEFAULTS);
    }

    /** The proxy's pool may open a connection and leave it idle, which must not block others. */
    private void serve() {
        try {
            while (true) {
                var socket = backend.accept();
                Thread.ofVirtual().start(() -> respond(socket));
            }
        } catch (IOException e) {
            // the test is over
        }
    }

    private void respond(Socket socket) {
        try (socket) {
            var in = reader(socket);
            var line = in.readLine();
            if (line != null) {
                received = line.substring(line.indexOf(' ') + 1, line.lastIndexOf(' '));
                in.lines().takeWhile(header -> !header.isEmpty()).forEach(header -> {});
                var response = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n" + PLAIN + "\r\n";
                socket.getOutputStream().write(response.getBytes(ISO_8859_1));
            }
        } catch (IOException e) {
            // the proxy has closed an idle connection
        }
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    /** Returns one character per byte of the UTF-8 encoding. */
    private static String bytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static String escaped(String target) {
        return Pattern.compile("[^\\p{ASCII}]")
                .matcher(target)
                .replaceAll(each -> "%%%02X".formatted((int) each.group().charAt(0)));
    }

    private int status(String target, String headers) throws IOException {
        matched = null;
        received = null;
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            var request = "GET " + target + " HTTP/1.1\r\nHost: h\r\n" + headers + "\r\n";
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return Integer.parseInt(reader(socket).readLine().split(" ")[1]);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//api/users",
                "//api",
                "//",
                "///api",
                "//user@host:1/a?b",
                "//a?b=//c",
                "/a//b",
                "/queues/%2F/jobs",
                "/a%20b/c+d;v=1",
                "/%E2%82%AC",
                "/€/ü?€",
                "/q?match[]=up",
                "/q?f={a|b}^",
                "/q?off=50%",
                "/q?",
                "/q?next=/a/../b",
                "/img[1].png",
                "/a|b"
            })
    void aTargetArrivesUnchanged(String text) throws IOException {
        var target = bytes(text);
        for (var headers : List.of(PLAIN, UPGRADE)) {
            assertThat(status(target, headers)).isEqualTo(200);
            assertThat(received).isEqualTo(target);
            assertThat(matched).isEqualTo(escaped(target));
        }
    }

    @Test
    void anAbsoluteTargetKeepsItsPath() throws IOException {
        assertThat(status("http://h//api/users?a", PLAIN)).isEqualTo(200);
        assertThat(received).isEqualTo("//api/users?a").isEqualTo(matched);
    }

    @Test
    void aRewrittenTargetArrivesAsTheRouteWroteIt() throws IOException {
        rewrite = "//api/users?a";
        assertThat(status("/old", PLAIN)).isEqualTo(200);
        assertThat(received).isEqualTo(rewrite);
    }

    @Test
    void aRewriteCannotBreakTheRequestLineOrLeaveItsPrefix() throws IOException {
        rewrite = "a b\r\nü";
        assertThat(status("/old", PLAIN)).isEqualTo(200);
        assertThat(received).isEqualTo("/a%20b%0D%0A%C3%BC");
        rewrite = "/public/../private";
        assertThat(status("/old", PLAIN)).isEqualTo(400);
        assertThat(received).isNull();
    }

    @Test
    void everyTargetIsEitherRejectedOrForwardedAsMatched() throws IOException {
        var parts =
                "/ / / // a b . ; : @ ? & = % %2F %41 + [ | \\ * # \u00ff \u00c3\u00bc".split(" ");
        var random = new SplittableRandom(27);
        int forwarded = 0;
        for (int i = 0; i < 400; i++) {
            var target = new StringBuilder("/");
            random.ints(random.nextInt(6), 0, parts.length).forEach(n -> target.append(parts[n]));
            int status = status(target.toString(), i % 4 == 0 ? UPGRADE : PLAIN);
            if (status == 200) {
                forwarded++;
                assertThat(received).isEqualTo(target.toString());
                assertThat(matched).isEqualTo(escaped(received));
            } else {
                assertThat(status).as("%s", target).isEqualTo(400);
                assertThat(received).as("%s", target).isNull();
            }
        }
        assertThat(forwarded).isGreaterThan(200);
    }
}
