package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.HttpHeaders;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.EOFException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/** What a client or a Pod gets wrong affects only its own request. */
class ProxyBadInputTest {

    @AutoClose private final ProxyFixture proxy = new ProxyFixture();
    private final Queue<RawConnection.Message> received = new ConcurrentLinkedQueue<>();

    /** In the text, a bar stands for the end of a line. */
    private static String wire(String text) {
        return text.replace("|", "\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nonsense||",
                "GET /||",
                "GET / HTTP/1.1||",
                "GET / HTTP/1.1|Host: a|Host: b||",
                "GET / HTTP/1.1|Host:||",
                "GET / HTTP/1.1|Host: a b||",
                "GET / HTTP/1.1|Host: a/b||",
                "GET / HTTP/1.1|Host: a:http||",
                "GET http://user@h/ HTTP/1.1|Host: h||",
                "GET / HTTP/3.1|Host: h||",
                "GET / FTP/1.1|Host: h||",
                "G(T / HTTP/1.1|Host: h||",
                "GET a HTTP/1.1|Host: h||",
                "GET /a b HTTP/1.1|Host: h||",
                "GET /a\u0001b HTTP/1.1|Host: h||",
                "GET /a%zz HTTP/1.1|Host: h||",
                "GET /a%00 HTTP/1.1|Host: h||",
                "GET / HTTP/1.1|Host: h|No colon||",
                "GET / HTTP/1.1|Host: h|Name : value||",
                "GET / HTTP/1.1|Host: h|Name: a\u0000b||",
                "GET / HTTP/1.1|Host: h|Name: a\rb||",
                "GET / HTTP/1.1|Host: h|Name: a| folded||",
                "POST / HTTP/1.1|Host: h|Content-Length: x||",
                "POST / HTTP/1.1|Host: h|Content-Length: -1||",
                "POST / HTTP/1.1|Host: h|Content-Length: +1||a",
                "POST / HTTP/1.1|Host: h|Content-Length: 1, 1||a",
                "POST / HTTP/1.1|Host: h|Content-Length: 1|Content-Length: 2||ab",
                "POST / HTTP/1.0|Host: h|Content-Length: 1|Content-Length: 2||ab",
                "POST / HTTP/1.1|Host: h|Content-Length: 5|Transfer-Encoding: chunked||0||",
                "POST / HTTP/1.1|Host: h|Transfer-Encoding: gzip||",
                "POST / HTTP/1.1|Host: h|Transfer-Encoding: gzip, chunked||0||",
                "POST / HTTP/1.1|Host: h|Transfer-Encoding: chunked|Transfer-Encoding:"
                        + " chunked||0||",
                "POST / HTTP/1.0|Host: h|Transfer-Encoding: chunked||0||",
                "POST / HTTP/1.1|Host: h|Transfer-Encoding: chunked||z|a|0||",
                "POST / HTTP/1.1|Host: h|Transfer-Encoding: chunked||1|ab|0||",
                "POST / HTTP/1.1|Host: h|Transfer-Encoding: chunked||1\na|0||"
            })
    void aMalformedRequestGets400AndEndsItsConnection(String request) throws Exception {
        proxy.pod(RawPod.recordingTo(received));
        var client = proxy.send(wire(request + "GET /next HTTP/1.1|Host: h||"));
        assertThat(client.message().status()).isEqualTo(400);
        assertThat(client.rest()).isEmpty();
        assertThat(proxy.get("/good").message().status()).isEqualTo(200);
        assertThat(received)
                .extracting(RawConnection.Message::firstLine)
                .containsExactly("GET /good HTTP/1.1");
    }

    @Test
    void anOversizedHeadIsRefused() throws Exception {
        var filler = "x".repeat(ProxyChannels.MAX_HEAD_BYTES);
        assertThat(proxy.get("/" + filler).message().status()).isEqualTo(414);
        assertThat(
                        proxy.send(wire("GET / HTTP/1.1|Host: h|A: " + filler + "||"))
                                .message()
                                .status())
                .isEqualTo(431);
    }

    @Test
    void aClientCannotForgeOrRemoveWhatTheProxyVouchesFor() throws Exception {
        proxy.pod(RawPod.recordingTo(received));
        proxy.send(
                        wire(
                                "POST / HTTP/1.1|Host: h:81|Content-Length: 1|X_Real-IP:"
                                        + " 6.6.6.6|Forwarded: for=6.6.6.6|Hop: 1|Connection:"
                                        + " Content-Length, Host, X-Forwarded-For, Hop||a"))
                .message();
        assertThat(received.remove().headers())
                .containsExactlyInAnyOrder(
                        "Host: h:81",
                        "Content-Length: 1",
                        "X-Forwarded-For: 127.0.0.1",
                        "X-Forwarded-Host: h:81",
                        "X-Forwarded-Proto: http",
                        "X-Forwarded-Port: 81",
                        "X-Real-IP: 127.0.0.1");
    }

    @Test
    void aClientCannotClaimASchemeOrAProxy() throws Exception {
        proxy.pod(RawPod.recordingTo(received));

        proxy.send(
                        wire(
                                "GET / HTTP/1.1|Host: h|X-Scheme: forged|X-Forwarded-Scheme:"
                                    + " forged|Proxy: forged|X-Original-Forwarded-For: forged||"))
                .message();

        assertThat(received.remove().headers()).noneMatch(header -> header.contains("forged"));
    }

    @Test
    void aRouteCannotChangeTheFraming() throws Exception {
        proxy.pod(RawPod.recordingTo(received));
        Consumer<HttpHeaders> reframe =
                headers -> headers.set("Content-Length", 0).set("Transfer-Encoding", "chunked");
        proxy.router =
                request ->
                        new RoutingDecision.Forward(
                                ProxyFixture.SERVICE,
                                null,
                                reframe,
                                reframe,
                                ForwardOptions.DEFAULTS);
        assertThat(
                        proxy.send(wire("POST / HTTP/1.1|Host: h|Content-Length: 1||a"))
                                .message()
                                .body())
                .isEqualTo("ok");
        assertThat(received.remove().body()).isEqualTo("a");
    }

    /** After such an upgrade, the client could send the Pod requests that no router has seen. */
    @Test
    void anUpgradeToHttp2IsNotPassedOn() throws Exception {
        proxy.pod(RawPod.recordingTo(received));
        var client =
                proxy.send(
                        wire(
                                "GET / HTTP/1.1|Host: h|Connection: Upgrade,"
                                        + " HTTP2-Settings|Upgrade: h2c|HTTP2-Settings: x||"));
        assertThat(client.message().status()).isEqualTo(200);
        assertThat(received.remove().headers())
                .noneMatch(each -> each.matches("(?i).*(upgrade|http2).*"));
    }

    @Test
    void aFailingRouterCostsOneRequest() throws Exception {
        proxy.router = request -> new RoutingDecision.Redirect(302, "/a\r\nB: c", headers -> {});
        var client = proxy.get("/");
        assertThat(client.message().status()).isEqualTo(500);
        proxy.router =
                request ->
                        new RoutingDecision.Deferred(() -> {
                            throw new IllegalStateException();
                        });
        assertThat(client.send(wire("GET / HTTP/1.1|Host: h||")).message().status()).isEqualTo(500);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonsense||",
                "HTTP/1.1 200 OK|Content-",
                "HTTP/1.1 1000 OK|Content-Length: 0||",
                "HTTP/1.1 200 OK|Content-Length: 1|Content-Length: 2||ab",
                "HTTP/1.1 200 OK|Transfer-Encoding: gzip, chunked||0||",
                "HTTP/1.1 101 Switching Protocols|Connection: Upgrade|Upgrade: websocket||"
            })
    void aMalformedResponseBecomes502(String response) throws Exception {
        proxy.pod(pod -> {
            pod.message();
            pod.send(wire(response));
        });
        assertThat(proxy.get("/").message().status()).isEqualTo(502);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 9||half", "Transfer-Encoding: chunked||4|half|"})
    void aPodThatDiesMidResponseAbortsOnlyThatResponse(String half) throws Exception {
        var die = new CountDownLatch(1);
        var goOn = new CountDownLatch(1);
        proxy.pod(pod -> {
            boolean dies = pod.message().firstLine().contains("/dies");
            pod.send(wire("HTTP/1.1 200 OK|" + (dies ? half : "Content-Length: 2||")));
            (dies ? die : goOn).await();
            pod.send(dies ? "" : "ok");
        });
        var other = proxy.get("/other");
        var client = proxy.get("/dies");
        var head = client.head();
        die.countDown();
        assertThatThrownBy(() -> client.withBody(head)).isInstanceOf(EOFException.class);
        goOn.countDown();
        assertThat(other.message().body()).isEqualTo("ok");
    }

    @Test
    void surplusBytesOfAPodAreNotTheNextResponse() throws Exception {
        var pod =
                proxy.pod(connection -> {
                    connection.message();
                    connection.send(RawPod.OK + "HTTP/1.1 418 ");
                    connection.message();
                    connection.send(wire("Teapot|Content-Length: 0||"));
                });
        var client = proxy.get("/");
        assertThat(client.message().status()).isEqualTo(200);
        assertThat(client.send(wire("POST / HTTP/1.1|Host: h||")).message().status())
                .isEqualTo(200);
        assertThat(pod.connections).hasValue(2);
    }
}
