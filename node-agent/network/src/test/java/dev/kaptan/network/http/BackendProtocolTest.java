package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

import javax.net.ssl.SSLContext;

/** HTTP/2, TLS and names on either side. A second proxy stands in for a Pod that speaks them. */
class BackendProtocolTest {

    private static TlsCertificate certificate;
    private static TlsCertificate other;

    @AutoClose private final ProxyFixture proxy = new ProxyFixture();
    @AutoClose private final ProxyFixture inner = new ProxyFixture();
    private final Queue<RawConnection.Message> received = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void createCertificates() throws Exception {
        certificate =
                TestCertificates.create(
                        "pod", "EC", "dns:pod.example,dns:*.pods.example,uri:spiffe://a/b");
        other = TestCertificates.create("other", "EC", "dns:pod.example");
    }

    private void chain(BackendProtocol protocol) {
        proxy.forwardTo(
                protocol.usesTls()
                        ? inner.securePort(TestCertificates.always(certificate))
                        : inner.port,
                protocol);
    }

    @ParameterizedTest
    @EnumSource
    void aRequestAndItsResponseSurviveEveryProtocol(BackendProtocol protocol) throws Exception {
        chain(protocol);
        inner.pod(pod -> {
            while (true) {
                received.add(pod.message());
                pod.send(
                        "HTTP/1.1 200 OK\r\n"
                                + "Transfer-Encoding: chunked\r\n"
                                + "set-cookie: a\r\n"
                                + "set-cookie: b\r\n\r\n"
                                + "2\r\n"
                                + "ok\r\n"
                                + "0\r\n"
                                + "sum: 2\r\n\r\n");
            }
        });
        var line = "PATCH //a|b/%2F/\u00ff?c={d}&50% HTTP/1.1";
        var response =
                proxy.send(
                                line
                                        + "\r\n"
                                        + "Host: h:81\r\n"
                                        + "x-a: \u00fc\r\n"
                                        + "x-a: 2\r\n"
                                        + "Transfer-Encoding: chunked\r\n\r\n"
                                        + "1\r\n"
                                        + "b\r\n"
                                        + "0\r\n"
                                        + "sum: 1\r\n\r\n")
                        .message();
        assertThat(response.headers()).containsSequence("set-cookie: a", "set-cookie: b");
        assertThat(response.body()).isEqualTo("ok");
        assertThat(response.trailers()).containsExactly("sum: 2");
        var request = received.remove();
        assertThat(request.firstLine()).isEqualTo(line);
        assertThat(request.headers())
                .containsSequence("Host: h:81", "x-a: \u00fc", "x-a: 2")
                .contains("X-Forwarded-Proto: " + (protocol.usesTls() ? "https" : "http"));
        assertThat(request.body()).isEqualTo("b");
        assertThat(request.trailers()).containsExactly("sum: 1");
    }

    @ParameterizedTest
    @EnumSource
    void aBrokenResponseStaysBrokenInEveryProtocol(BackendProtocol protocol) throws Exception {
        chain(protocol);
        var die = new CountDownLatch(1);
        inner.pod(pod -> {
            pod.message();
            pod.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
            die.await();
        });
        var client = proxy.get("/");
        assertThat(client.head().status()).isEqualTo(200);
        die.countDown();
        assertThat(client.rest()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aWebSocketUsesHttp1WhateverThePodPrefers(BackendProtocol protocol) throws Exception {
        chain(protocol);
        inner.pod(pod -> {
            pod.message();
            pod.send("HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
                    .send(pod.bytes(2));
        });
        var client =
                proxy.send(
                        "GET / HTTP/1.1\r\n"
                                + "Host: h\r\n"
                                + "Connection: Upgrade\r\n"
                                + "Upgrade: websocket\r\n\r\n");
        assertThat(client.head().status()).isEqualTo(101);
        assertThat(client.send("hi").rest()).isEqualTo("hi");
    }

    @Test
    void aClientNegotiatesHttp2AndReachesAnHttp1Pod() throws Exception {
        proxy.pod(RawPod.recordingTo(received));
        var trusting = SSLContext.getInstance("TLS");
        trusting.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        var client = proxy.closeLater(HttpClient.newBuilder().sslContext(trusting).build());
        var request =
                HttpRequest.newBuilder(
                                URI.create(
                                        "https://127.0.0.1:"
                                                + proxy.securePort(
                                                        TestCertificates.always(certificate))))
                        .timeout(Duration.ofMinutes(1))
                        .headers("Cookie", "a=1", "Cookie", "b=2");
        var body = "x".repeat(1_000_000);
        for (var each :
                List.of(
                        request.build(),
                        request.expectContinue(true).POST(BodyPublishers.ofString(body)).build())) {
            var response = client.send(each, BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(response.body()).isEqualTo("ok");
        }
        assertThat(received.peek().headers())
                .contains("cookie: a=1; b=2")
                .noneMatch(each -> each.startsWith("Transfer-"));
        assertThat(received).extracting(RawConnection.Message::body).containsExactly("", body);
    }

    @Test
    void anHttp2ResponseWithoutItsAnnouncedBodyGets502() throws Exception {
        var settings = "\0\0\0\4\0\0\0\0\0";
        // HEADERS that end stream 3, with ":status: 200" and "content-length: 5" in HPACK.
        var headers = "\0\0\5\1\5\0\0\0\3" + "\u0088\u000f\r\u00015";
        var pod =
                proxy.pod(connection -> {
                    connection
                            .send(settings)
                            .bytes(Http2CodecUtil.connectionPrefaceBuf().readableBytes());
                    String frame;
                    do {
                        frame = connection.bytes(9);
                        connection.bytes(frame.charAt(2));
                    } while (frame.charAt(3) != Http2FrameTypes.HEADERS);
                    connection.send(headers).rest();
                });
        proxy.forwardTo(pod.port(), BackendProtocol.H2C);
        assertThat(proxy.get("/").message().body())
                .startsWith("502")
                .contains("less than its Content-Length");
    }

    @Test
    void aPodThatSpeaksAnotherProtocolGets502() throws Exception {
        var pod = proxy.pod(connection -> connection.send("HTTP/1.1 400 Bad Request\r\n\r\n"));
        for (var protocol :
                List.of(BackendProtocol.HTTPS, BackendProtocol.H2C, BackendProtocol.H2)) {
            proxy.forwardTo(pod.port(), protocol);
            assertThat(proxy.get("/").message().status()).isEqualTo(502);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "200, pod.example, true, ''",
        "200, a.pods.example, true, ''",
        "200, x.example, true, y.example pod.example",
        "200, x.example, true, spiffe://a/b",
        "502, pod.example, false, ''",
        "502, x.example, true, ''",
        "502, a.b.pods.example, true, ''",
        "502, pod.example, true, spiffe://a/c",
        "502, not a name, true, ''"
    })
    void aVerifiedPodNeedsTheRightAuthorityAndName(
            int status, String serverName, boolean trusted, String names) throws Exception {
        var asked = new ConcurrentLinkedQueue<String>();
        var keys =
                new SniKeyManager(
                        () -> Map.of("", certificate),
                        name -> {
                            asked.add(name);
                            return List.of("");
                        });
        inner.pod(RawPod.recordingTo(received));
        proxy.forwardTo(inner.securePort(keys), BackendProtocol.HTTPS);
        var client = proxy.get("/unverified");
        assertThat(client.message().status()).isEqualTo(200);
        var tls =
                new BackendTls(
                        serverName,
                        (trusted ? certificate : other).chain(),
                        names.isEmpty() ? List.of() : List.of(names.split(" ")));
        proxy.use(ForwardOptions.DEFAULTS.withProtocol(BackendProtocol.HTTP).withTls(tls));
        assertThat(client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n").message().status())
                .isEqualTo(status);
        assertThat(received).hasSize(status == 200 ? 2 : 1);
        assertThat(asked.contains(serverName)).isEqualTo(!serverName.contains(" "));
    }

    @Test
    void anExternalNameIsResolvedAndCheckedAgainstPolicies() throws Exception {
        var named =
                proxy.closeLater(
                        new ProxyFixture(
                                (address, port, _) -> !address.equals("127.0.0.2"),
                                (name, port) ->
                                        InetAddress.getByName(
                                                name.equals("open.example")
                                                        ? "127.0.0.1"
                                                        : "127.0.0.2"),
                                ChannelBudget.PROCESS));
        int port = named.pod(RawPod.recordingTo(received)).port();
        named.endpoint = new BackendEndpoint("open.example", port);
        assertThat(named.get("/").message().status()).isEqualTo(200);
        named.endpoint = new BackendEndpoint("closed.example", port);
        assertThat(named.get("/").message().body())
                .contains("a NetworkPolicy blocks closed.example");
    }

    @Test
    void anExternalNameCannotLeadToTheHost() throws Exception {
        proxy.endpoint =
                new BackendEndpoint("localhost", proxy.pod(RawPod.recordingTo(received)).port());
        assertThat(proxy.get("/").message().status()).isEqualTo(502);
        assertThat(received).isEmpty();
    }
}
