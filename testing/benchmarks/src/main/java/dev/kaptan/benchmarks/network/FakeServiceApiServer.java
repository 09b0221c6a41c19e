package dev.kaptan.benchmarks.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A minimal API server with the lists and watches that DNS servers and service proxies need. */
final class FakeServiceApiServer implements AutoCloseable {

    private static final String SLICES = "/apis/discovery.k8s.io/v1/endpointslices";

    private static final String NODE =
            """
            {"metadata":{"name":"%s"},"status":{"addresses":[{"type":"InternalIP","address":"192.0.2.1"}]}}
            """
                    .formatted(SampleServices.NODE);

    private final HttpServer server;
    private final List<OutputStream> sliceWatches = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch closed = new CountDownLatch(1);

    private FakeServiceApiServer(HttpServer server) {
        this.server = server;
    }

    static FakeServiceApiServer of(SampleServices services) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true"); // otherwise events wait for ACKs
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var api = new FakeServiceApiServer(server);
        server.setExecutor(api.threads);

        api.serve("/api/v1/services", "v1", "Service", services.services());
        api.serve(SLICES, "discovery.k8s.io/v1", "EndpointSlice", services.slices());
        api.serve("/api/v1/nodes", "v1", "Node", SampleServices.list(NODE));
        api.serve(
                "/apis/networking.k8s.io/v1/servicecidrs",
                "networking.k8s.io/v1",
                "ServiceCIDR",
                SampleServices.list(""));
        api.serve("/api/v1/namespaces", "v1", "Namespace", services.namespaces());
        api.serve(
                "/api/v1/namespaces/kube-system/configmaps",
                "v1",
                "ConfigMap",
                SampleServices.list(""));
        server.createContext(
                "/version", exchange -> respond(exchange, "{\"major\":\"1\",\"minor\":\"34\"}"));
        server.createContext("/apis/discovery.k8s.io/v1", exchange -> respond(exchange, "{}"));
        server.start();
        return api;
    }

    /** Returns a client for the fake API server at the URL, which may be in another process. */
    static KubernetesClient connect(String url) {
        return KubernetesClientFactory.open(
                new Credentials.Explicit(url, null, null, null, null), "benchmark");
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Sends a changed EndpointSlice to its watchers. */
    void update(String slice) throws IOException {
        for (var watch : sliceWatches) {
            send(watch, "MODIFIED", slice);
        }
    }

    private void serve(String path, String apiVersion, String kind, String list) {
        var bookmark =
                "{\"apiVersion\":\"%s\",\"kind\":\"%s\",\"metadata\":{\"resourceVersion\":\"1\"}}"
                        .formatted(apiVersion, kind);
        server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        if (exchange.getRequestURI().toString().contains("watch=true")) {
                            watch(exchange, bookmark);
                        } else {
                            respond(exchange, list);
                        }
                    }
                });
    }

    private static void respond(HttpExchange exchange, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /** Serves a watch. Sends a bookmark first, to flush the response headers. */
    private void watch(HttpExchange exchange, String bookmark) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 0);
        var body = exchange.getResponseBody();
        send(body, "BOOKMARK", bookmark);
        if (exchange.getRequestURI().getPath().equals(SLICES)) {
            sliceWatches.add(body);
        }

        try {
            closed.await();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private static void send(OutputStream watch, String type, String object) throws IOException {
        watch.write("{\"type\":\"%s\",\"object\":%s}\n".formatted(type, object).getBytes(UTF_8));
        watch.flush();
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
