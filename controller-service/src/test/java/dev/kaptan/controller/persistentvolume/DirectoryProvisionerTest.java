package dev.kaptan.controller.persistentvolume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.client.cache.Store;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class DirectoryProvisionerTest {
    private static final String VOLUMES = "/api/v1/persistentvolumes";
    private static final String LAST = "Last";

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private volatile String volume = "";
    private HttpServer server;
    private KubernetesClient client;
    private EventRecorder recorder;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
        client =
                new KubernetesClientBuilder()
                        .editOrNewConfig()
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .endConfig()
                        .build();
        recorder =
                new EventRecorder(
                        new ReasonRecordingSink(events),
                        "test",
                        "",
                        InstantSource.system(),
                        new SimpleMeterRegistry());
    }

    @AfterEach
    void stop() {
        recorder.close();
        client.close();
        server.stop(0);
    }

    /** Simulates an API server with one volume, and a directory for it on every node. */
    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (!exchange.getRequestMethod().equals("GET")) {
                changes.add(exchange.getRequestMethod() + " " + path);
            }
            if (path.equals(VOLUMES)) {
                volume = body;
            }
            var response = path.startsWith(VOLUMES) ? volume : "{\"path\":\"/volumes/v\"}";
            var bytes = response.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(
                    bytes.length == 0 ? 404 : 200, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private record ReasonRecordingSink(BlockingQueue<String> events) implements EventSink {
        @Override
        public void create(Event event) {
            events.add(event.getReason());
        }

        @Override
        public void repeat(Event event) {
            events.add("repeated");
        }
    }

    /** An informer cache that returns the same objects for every query. */
    private record FixedStore<T extends HasMetadata>(List<T> all) implements Store<T> {
        @Override
        public T get(ObjectKey key) {
            return all.isEmpty() ? null : all.getFirst();
        }

        @Override
        public Collection<T> list() {
            return all;
        }

        @Override
        public List<T> byIndex(String index, String value) {
            return all;
        }

        @Override
        public int size() {
            return all.size();
        }
    }

    private DirectoryProvisioner provisioner(Node node) {
        return new DirectoryProvisioner(
                client,
                new NodeDirectoryClient(new DynamicClient(client)),
                new DataSourceResolver(
                        new DynamicClient(client),
                        new FixedStore<>(List.of()),
                        new FixedStore<>(List.of()),
                        new FixedStore<>(List.of(node))),
                new FixedStore<>(List.of(node)),
                recorder);
    }

    /** A claim may have the same name as the data source of a volume populator. */
    @Test
    void populatesVolumesOnlyFromSnapshotsAndClaims() {
        var node = new NodeBuilder().withNewMetadata().withName("n").endMetadata().build();
        var claim =
                StorageModel.claim("c", "1Gi")
                        .editSpec()
                        .withNewDataSource("images.example", "Image", "db")
                        .endSpec()
                        .build();
        var step = new VolumeSyncStep.Provision(claim, DirectoryStorageClass.standard(), "n");
        assertThatThrownBy(() -> provisioner(node).provision(step))
                .hasMessageContaining("only snapshots and claims can populate");
        assertThat(changes).isEmpty();
    }

    /** Annotating the claim with its provisioner enqueues its key a second time. */
    @Test
    void provisionsAVolumeOnceEvenIfTheCacheIsStale() throws InterruptedException {
        var node = new NodeBuilder().withNewMetadata().withName("n").endMetadata().build();
        var provisioner = provisioner(node);
        var claim = StorageModel.claim("c", "1Gi").build();
        var step = new VolumeSyncStep.Provision(claim, DirectoryStorageClass.standard(), "n");
        provisioner.provision(step);
        provisioner.provision(step);
        assertThat(changes)
                .containsExactly("PUT /api/v1/nodes/n/proxy/volumes/pvc-uid-c", "POST " + VOLUMES);
        recorder.normal(claim, LAST, "");
        assertThat(recorded()).containsExactly("Provisioning", "ProvisioningSucceeded", LAST);
    }

    /**
     * Claims and volumes have separate watches, so the claim's deletion may be seen before the
     * volume's change.
     */
    @Test
    void keepsTheDataOfAVolumeSetToRetainEvenIfTheCacheIsStale() throws InterruptedException {
        var node =
                new NodeBuilder()
                        .withNewMetadata()
                        .withName("n")
                        .addToLabels("kubernetes.io/hostname", "n")
                        .endMetadata()
                        .build();
        var provisioner = provisioner(node);
        var claim = StorageModel.claim("c", "1Gi").build();
        provisioner.provision(
                new VolumeSyncStep.Provision(claim, DirectoryStorageClass.standard(), "n"));
        var mirrored = client.persistentVolumes().withName("pvc-uid-c").get();
        volume = volume.replace("\"Delete\"", "\"Retain\"");
        changes.clear();
        assertThat(provisioner.delete(mirrored)).isNull();
        assertThat(changes).isEmpty();
    }

    private List<String> recorded() throws InterruptedException {
        var reasons = new ArrayList<String>();
        while (!reasons.contains(LAST)) {
            var next = events.poll(30, TimeUnit.SECONDS);
            assertThat(next).as("after %s", reasons).isNotNull();
            reasons.add(next);
        }
        return reasons;
    }
}
