package dev.kaptan.client.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Uses scripted list and watch responses, because a real server cannot be made to end a watch,
 * expire a version or send a malformed item on demand.
 */
@Timeout(60)
class SharedInformersTest {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private volatile String list = list("10");
    private HttpServer server;
    private KubernetesClient client;
    private SharedInformers informers;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/api/v1/configmaps", this::respond);
        server.start();
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        client =
                KubernetesClientFactory.open(
                        new Credentials.Explicit(url, null, null, null, null), "informers-test");
        informers = new SharedInformers(client, SkippedObjectListener.toLog());
        informers.of(ConfigMap.class).handle(new RecordingHandler());
    }

    @AfterEach
    void stop() {
        informers.close();
        client.close();
        server.stop(0);
    }

    private final class RecordingHandler implements InformerEventHandler<ConfigMap> {
        @Override
        public void added(ConfigMap object) {
            events.add("+" + object.getMetadata().getName());
        }

        @Override
        public void updated(ConfigMap before, ConfigMap after) {
            events.add(
                    "~"
                            + after.getMetadata().getName()
                            + before.getMetadata().getResourceVersion()
                            + ">"
                            + after.getMetadata().getResourceVersion());
        }

        @Override
        public void deleted(ConfigMap last) {
            events.add("-" + last.getMetadata().getName());
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        var query = exchange.getRequestURI().getQuery();
        requests.add(query);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, 0);
        try (var body = exchange.getResponseBody()) {
            if (query.contains("watch=true")) {
                stream(body);
            } else {
                body.write(list.getBytes(StandardCharsets.UTF_8));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Streams the lines that the test queues; "END" closes the stream like a restarting server. */
    private void stream(OutputStream body) throws IOException, InterruptedException {
        for (var line = lines.take(); !line.equals("END"); line = lines.take()) {
            body.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            body.flush();
        }
    }

    private static String list(String version, String... items) {
        return "{\"kind\":\"ConfigMapList\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\""
                + version
                + "\"},\"items\":["
                + String.join(",", items)
                + "]}";
    }

    private static String item(String name, String version) {
        return "{\"metadata\":{\"name\":\"%s\",\"namespace\":\"n\",\"resourceVersion\":\"%s\",\"managedFields\":[{\"manager\":\"m\"}]},\"data\":{\"k\":\"v\"},\"someday\":1}"
                .formatted(name, version);
    }

    private static String event(String type, String object) {
        return "{\"type\":\"%s\",\"object\":%s}".formatted(type, object);
    }

    private String next() throws InterruptedException {
        return events.poll(30, TimeUnit.SECONDS);
    }

    @Test
    void listsThenFollowsTheWatch() throws Exception {
        list = list("10", item("a", "5"));
        informers.start();
        assertThat(informers.awaitSync(Duration.ofSeconds(30))).isTrue();
        assertThat(next()).isEqualTo("+a");
        lines.add(event("ADDED", item("b", "11")));
        lines.add(event("MODIFIED", item("a", "12")));
        lines.add(event("DELETED", item("b", "13")));
        assertThat(List.of(next(), next(), next())).containsExactly("+b", "~a5>12", "-b");
        var store = informers.of(ConfigMap.class).store();
        assertThat(store.get("n", "a").getData()).containsEntry("k", "v");
        assertThat(store.get("n", "a").getMetadata().getManagedFields()).isEmpty();
        assertThat(store.get("n", "b")).isNull();
        assertThat(requests.getLast()).contains("resourceVersion=10", "allowWatchBookmarks=true");
    }

    @Test
    void anUndecodableItemDoesNotBlockTheRestOfTheList() throws Exception {
        var odd = item("odd", "7").replace("{\"k\":\"v\"}", "[1]");
        list = list("10", item("a", "5"), odd, item("b", "6"));
        informers.start();
        assertThat(informers.awaitSync(Duration.ofSeconds(30))).isTrue();
        assertThat(List.of(next(), next())).containsExactly("+a", "+b");
        lines.add(event("MODIFIED", odd.replace("\"7\"", "\"11\"")));
        lines.add(event("MODIFIED", item("odd", "12")));
        assertThat(next()).isEqualTo("+odd");
    }

    @Test
    void resumesFromTheLastBookmarkWithoutRelisting() throws Exception {
        informers.start();
        lines.add(event("BOOKMARK", item("", "42")));
        lines.add("END");
        lines.add(event("ADDED", item("c", "43")));
        assertThat(next()).isEqualTo("+c");
        assertThat(requests).hasSize(3);
        assertThat(requests.getLast()).contains("watch=true", "resourceVersion=42");
    }

    @Test
    void backsOffWhileTheServerEndsEachWatchAtOnce() throws Exception {
        lines.addAll(List.of("END", "END", event("ADDED", item("c", "43"))));
        long begin = System.nanoTime();
        informers.start();
        assertThat(next()).isEqualTo("+c");
        assertThat(Duration.ofNanos(System.nanoTime() - begin))
                .isGreaterThan(SharedInformers.BACKOFF.first().multipliedBy(3));
    }

    @Test
    void relistsWhenItsResourceVersionHasExpired() throws Exception {
        list = list("10", item("a", "5"), item("b", "6"));
        informers.start();
        assertThat(List.of(next(), next())).containsExactlyInAnyOrder("+a", "+b");
        list = list("90", item("b", "80"), item("c", "81"));
        lines.add(
                event(
                        "ERROR",
                        "{\"kind\":\"Status\",\"code\":410,\"reason\":\"Expired\",\"message\":\"too"
                                + " old\"}"));
        assertThat(List.of(next(), next(), next())).containsExactlyInAnyOrder("~b6>80", "+c", "-a");
    }

    @Test
    void anObjectThatWasRecreatedBetweenListsIsDeletedAndAdded() throws Exception {
        list = list("10", item("a", "5").replace("\"name\"", "\"uid\":\"old\",\"name\""));
        informers.start();
        assertThat(next()).isEqualTo("+a");
        list = list("90", item("a", "80").replace("\"name\"", "\"uid\":\"new\",\"name\""));
        lines.add(event("ERROR", "{\"kind\":\"Status\",\"code\":410,\"reason\":\"Expired\"}"));
        assertThat(List.of(next(), next())).containsExactly("-a", "+a");
    }

    @Test
    void aClosedRegistrationRemovesOnlyItsHandler() throws Exception {
        var registration =
                informers.register(WatchedResource.of(ConfigMap.class), new RecordingHandler());
        registration.close();
        registration.close();
        informers.start();
        lines.add(event("ADDED", item("a", "11")));
        lines.add(event("ADDED", item("b", "12")));
        assertThat(List.of(next(), next())).containsExactly("+a", "+b");
    }

    @Test
    void aHandlerAddedLaterReceivesExistingObjects() throws Exception {
        list = list("10", item("a", "5"));
        informers.start();
        assertThat(next()).isEqualTo("+a");
        informers.of(ConfigMap.class).handle(new RecordingHandler());
        assertThat(next()).isEqualTo("+a");
    }

    @Test
    void readsAListPageByPage() throws Exception {
        list =
                list("10", item("a", "5"))
                        .replace(
                                "\"resourceVersion\":\"10\"",
                                "\"resourceVersion\":\"10\",\"continue\":\"next/+=\"");
        informers.start();
        Polling.await("the second request").until(() -> requests.size() >= 2);
        list = list("10", item("b", "6"));
        assertThat(informers.awaitSync(Duration.ofSeconds(30))).isTrue();
        assertThat(informers.of(ConfigMap.class).store().size()).isEqualTo(2);
        assertThat(requests.get(1)).contains("continue=next/+=");
    }

    @Test
    void waitsForAServerThatIsNotUpYet() throws Exception {
        int port = server.getAddress().getPort();
        server.stop(0);
        informers.start();
        assertThat(informers.awaitSync(Duration.ofMillis(600))).isFalse();
        assertThat(informers.unsynced()).containsExactly("/api/v1/configmaps");

        server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/api/v1/configmaps", this::respond);
        server.start();
        assertThat(informers.awaitSync(Duration.ofSeconds(30))).isTrue();
    }

    @Test
    void closingEndsTheWatchAtTheServer() throws Exception {
        informers.start();
        assertThat(informers.awaitSync(Duration.ofSeconds(30))).isTrue();
        Polling.await("the second request").until(() -> requests.size() >= 2);
        informers.close();
        // A server detects a disconnected client only on write; the third write fails at the
        // latest.
        for (int i = 0; i < 50 && requests.size() < 3; i++) {
            lines.add(event("ADDED", item("z" + i, "9")));
            Thread.sleep(10);
        }
        assertThat(events).isEmpty();
        assertThat(requests).as("no watch is opened after closing").hasSize(2);
    }

    @Test
    void aMetadataInformerLeavesTheLabelsOfAFullOneAlone() throws InterruptedException {
        list =
                """
                {"metadata":{"resourceVersion":"10"},"items":[
                 {"metadata":{"name":"a","namespace":"n","resourceVersion":"9","labels":{"app":"web"}}}]}
                """;
        var full = informers.of(ConfigMap.class);
        informers.start();
        assertThat(full.awaitSync(Duration.ofSeconds(30))).isTrue();

        var partial = informers.of(WatchedResource.metadata("v1", "configmaps"));
        assertThat(partial.awaitSync(Duration.ofSeconds(30))).isTrue();

        assertThat(partial.store().get("n", "a").getMetadata().getLabels()).isEmpty();
        assertThat(full.store().get("n", "a").getMetadata().getLabels())
                .containsEntry("app", "web");
    }
}
