package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.cache.ObjectKey;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/** Tests mirrors, subrequests and filters on the wire. */
@Timeout(120)
class SideRequestTest {
    private final Map<String, BackendEndpoint> endpoints = new ConcurrentHashMap<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private final HttpProxyServer server =
            new HttpProxyServer(
                    (backend, tried) ->
                            tried.isEmpty() ? endpoints.get(backend.service().name()) : null,
                    (_, _, _) -> true);
    private final BlockingQueue<RawConnection.Message> main = new LinkedBlockingQueue<>();
    private final BlockingQueue<RawConnection.Message> side = new LinkedBlockingQueue<>();

    @AfterEach
    void close() throws Exception {
        server.close();
        for (var each : open) {
            each.close();
        }
    }

    @Test
    void mirrorsGetTheWholeRequestAndTheirFailuresChangeNothing() throws Exception {
        endpoints.put("refusing", new BackendEndpoint("127.0.0.1", 1));
        var mirrors =
                List.of(
                        pod("side", RawPod.recordingTo(side)),
                        to("refusing"),
                        to("missing"),
                        pod("broken", pod -> pod.send("nonsense\r\n\r\n")));
        var client = connect(pod("main", RawPod.recordingTo(main)).withMirrors(mirrors));

        for (var rest :
                List.of(
                        "\r\n",
                        "Content-Length: 3\r\n\r\nabc",
                        "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n1\r\nb\r\n0\r\n\r\n")) {
            assertThat(client.send("POST /a?b HTTP/1.1\r\nHost: h\r\n" + rest).message().body())
                    .isEqualTo("ok");
            assertThat(side.take()).isEqualTo(main.take());
        }
    }

    @Test
    void aMirrorThatDoesNotReadIsDroppedAndDoesNotHoldTheUploadUp() throws Exception {
        var end = new CountDownLatch(1);
        open.add(end::countDown);
        var stalled = pod("side", _ -> end.await());
        var body = "x".repeat(32 << 20);

        var response =
                connect(pod("main", RawPod.recordingTo(main)).withMirrors(List.of(stalled)))
                        .send(
                                "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: "
                                        + body.length()
                                        + "\r\n\r\n"
                                        + body)
                        .message();

        assertThat(response.status()).isEqualTo(200);
        assertThat(main.take().body()).hasSameSizeAs(body);
        assertThat(endpoints.get("side").activeRequests()).hasValue(0);
    }

    /** The second round finds pooled connections, and the third a stale one. */
    @Test
    void aSubrequestHasNoBodyAndTheUploadWaitsForIt() throws Exception {
        var forward = pod("main", RawPod.recordingTo(main));
        var asked =
                pod(
                        "side",
                        pod -> {
                            for (int i = 0; i < 2; i++) {
                                side.add(pod.message());
                                pod.send("HTTP/1.1 103 Early Hints\r\n\r\n" + RawPod.OK);
                            }
                            pod.head();
                        });
        var client =
                connect(
                        new RoutingDecision.Subrequest(
                                "GET",
                                asked,
                                response ->
                                        response != null && response.status().code() == 200
                                                ? forward
                                                : new RoutingDecision.Reject(500, "failed")));

        for (var body : List.of("x".repeat(1 << 20), "y".repeat(1 << 20), "z")) {
            assertThat(
                            client.send(
                                            "PUT / HTTP/1.1\r\nHost: h\r\nContent-Length: "
                                                    + body.length()
                                                    + "\r\n\r\n"
                                                    + body)
                                    .message()
                                    .status())
                    .isEqualTo(200);
            assertThat(main.take().body()).isEqualTo(body);
            assertThat(side.take().headers())
                    .contains("Host: h")
                    .noneMatch(each -> each.startsWith("Content-Length"));
        }
    }

    @Test
    void aFilterSeesTheProxysErrorsAndEndsWhenTheClientLeaves() throws Exception {
        var ended = new Semaphore(0);
        var silent =
                pod(
                        "main",
                        pod -> {
                            main.add(pod.message());
                            pod.rest();
                        });

        var failed =
                connect(
                                new RoutingDecision.Filtered(
                                        to("missing"),
                                        _ -> {},
                                        headers -> headers.set("A", "b"),
                                        ended::release))
                        .send("GET / HTTP/1.1\r\nHost: h\r\n\r\n")
                        .message();
        assertThat(failed.status()).isEqualTo(503);
        assertThat(failed.headers()).contains("A: b");
        ended.acquire();

        try (var client =
                connect(
                        new RoutingDecision.Filtered(
                                silent,
                                headers -> headers.set("A", "b"),
                                _ -> {},
                                ended::release))) {
            client.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
            assertThat(main.take().headers()).contains("A: b");
            assertThat(ended.availablePermits()).isZero();
        }
        ended.acquire();
    }

    private static RoutingDecision.Forward to(String service) {
        return RoutingDecision.forwardTo(new ServiceBackend(new ObjectKey("n", service), null, 80));
    }

    private RoutingDecision.Forward pod(String service, RawPod.Script script) throws IOException {
        var pod = new RawPod(script);
        open.add(pod);
        endpoints.put(service, new BackendEndpoint("127.0.0.1", pod.port()));
        return to(service);
    }

    private RawConnection connect(RoutingDecision decision) throws IOException {
        var connection = RawConnection.to(server.open(_ -> decision, null));
        open.add(connection);
        return connection;
    }
}
