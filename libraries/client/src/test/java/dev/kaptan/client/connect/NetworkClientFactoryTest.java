package dev.kaptan.client.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.testing.PartitioningProxy;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

@Timeout(60)
class NetworkClientFactoryTest {

    private static final Duration SILENCE = Duration.ofMillis(200);

    private final List<OutputStream> streams = new CopyOnWriteArrayList<>();
    private final HttpClient.Factory factory = new NetworkClientFactory(SILENCE);
    private final HttpClient client = factory.newBuilder().build();
    private HttpServer server;
    private PartitioningProxy network;

    @BeforeEach
    void startAServerWhoseResponsesNeverEnd() throws IOException {
        var anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        server = HttpServer.create(anyPort, 0);
        server.createContext(
                "/",
                exchange -> {
                    streams.add(exchange.getResponseBody());
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().flush();
                });
        server.start();
        network = new PartitioningProxy(anyPort, server.getAddress());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        network.close();
        server.stop(0);
    }

    @Test
    void aWatchFailsOnceOtherRequestsShowThatItsServerIsSilent() throws Exception {
        var watch = open().get().body();
        network.partition();
        open();
        Thread.sleep(SILENCE);
        network.heal();

        assertThat(open().get().code()).isEqualTo(200);
        assertThatIOException().isThrownBy(watch::read);
    }

    @Test
    void anIdleWatchStaysOpenWhileRequestsGetResponses() throws Exception {
        var watch = open().get().body();
        Thread.sleep(SILENCE);
        open().get();

        streams.getFirst().write('x');
        streams.getFirst().flush();
        assertThat(watch.read()).isEqualTo('x');
    }

    @Test
    void closingTheClientClosesItsConnections() throws Exception {
        var watch = open().get().body();

        client.close();

        Polling.await("the end of the connection")
                .untilAsserted(() ->
                        assertThatIOException()
                                .isThrownBy(() -> {
                                    streams.getFirst().write('x');
                                    streams.getFirst().flush();
                                }));
        Reference.reachabilityFence(watch);
    }

    private CompletableFuture<HttpResponse<InputStream>> open() {
        var request =
                client.newHttpRequestBuilder().uri("http://127.0.0.1:" + network.port() + "/");
        return client.sendAsync(request.forStreaming().build(), InputStream.class);
    }
}
