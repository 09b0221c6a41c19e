package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.fault.Fault;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.Resource;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

@KaptanTest
class FaultsTest {

    private Kaptan cluster;
    private KubernetesClient test;
    private KubernetesClient operator;

    @BeforeEach
    void connect(
            Kaptan cluster,
            KubernetesClient test,
            @ClientName("operator") KubernetesClient operator) {
        this.cluster = cluster;
        this.test = test;
        this.operator = operator;
    }

    private static Resource<ConfigMap> map(KubernetesClient client, String name) {
        return client.resource(
                new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build());
    }

    static Stream<Arguments> selectors() {
        var error = Fault.error(409);
        return Stream.of(
                Arguments.of(
                        error.client("operator")
                                .verb("create")
                                .resource("configmaps")
                                .subresource("")
                                .name("a"),
                        1),
                Arguments.of(error.client("test"), 0),
                Arguments.of(error.verb("update"), 0),
                Arguments.of(error.resource("secrets"), 0),
                Arguments.of(error.resource("configmaps.example.com"), 0),
                Arguments.of(error.subresource("status"), 0),
                Arguments.of(error.namespace("default"), 0),
                Arguments.of(error.name("b"), 0));
    }

    @ParameterizedTest
    @MethodSource("selectors")
    void anErrorHitsOnlyMatchingRequests(Fault fault, int hits) {
        var injected = cluster.inject(fault);
        if (hits == 1) {
            assertThatThrownBy(map(operator, "a")::create)
                    .isInstanceOfSatisfying(
                            KubernetesClientException.class,
                            e -> assertThat(e.getStatus().getReason()).isEqualTo("Conflict"));
        }
        map(operator, "a").create();
        assertThat(injected.hits()).isEqualTo(hits);
    }

    /** If the fault outlived its test or hit the clean-up, other tests of this class would fail. */
    @Test
    void aFaultForEverythingSparesTheClusterAndTheExtension() {
        var fault = cluster.inject(Fault.error(403).always());
        cluster.apply("web.yaml", test.getNamespace());
        cluster.createNamespace("spared");
        cluster.awaitIdle();
        assertThat(fault.hits()).isZero();
        assertThat(cluster.timeline()).contains("+ status.availableReplicas");
        assertThatThrownBy(() -> test.pods().list()).hasMessageContaining("injected by the test");
    }

    @Test
    void aServerErrorRepeatsUntilItIsUsedUp() {
        var fault = cluster.inject(Fault.error(503).times(2));
        map(operator, "a").create();
        assertThat(fault.hits()).isEqualTo(2);
    }

    @Test
    void aDelayedWriteIsOvertaken() {
        var fault = cluster.inject(Fault.delay(Duration.ofHours(1)).client("operator"));
        var slow =
                CompletableFuture.runAsync(map(operator, "a")::create, Thread.ofVirtual()::start);
        Polling.await("the delayed request").until(() -> fault.hits() == 1);
        map(test, "a").create();
        assertThat(slow).isNotDone();
    }

    @Test
    void aWriteCommitsAndTheClientRepeatsItAfterALostResponse() {
        cluster.inject(Fault.lostResponse());
        assertThat(operator.configMaps().list().getItems()).isEmpty();
        operator.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withGenerateName("a-")
                                .endMetadata()
                                .build())
                .create();
        assertThat(test.configMaps().list().getItems()).hasSize(2);
        assertThat(cluster.timeline())
                .contains("operator: FAULT: lost response for create configmaps a-");
    }

    private static BlockingQueue<String> watch(KubernetesClient client) {
        var seen = new LinkedBlockingQueue<String>();
        client.configMaps()
                .watch(
                        new Watcher<>() {
                            @Override
                            public void eventReceived(Action action, ConfigMap map) {
                                seen.add(map.getMetadata().getName());
                            }

                            @Override
                            public void onClose(WatcherException cause) {
                                seen.add(cause.isHttpGone() ? "gone" : cause.toString());
                            }
                        });
        return seen;
    }

    private static String next(BlockingQueue<String> seen) throws InterruptedException {
        return seen.poll(1, TimeUnit.MINUTES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaggingWatchCatchesUpInOrder(boolean http) throws InterruptedException {
        operator.getConfiguration().setOnlyHttpWatches(http);
        var lagging = watch(operator);
        var current = watch(test);
        try (var lag = cluster.inject(Fault.watchLag(Duration.ofDays(1000)).client("operator"))) {
            map(test, "a").create();
            map(test, "b").create();
            assertThat(List.of(next(current), next(current))).containsExactly("a", "b");
            assertThat(lagging).isEmpty();
        }
        assertThat(List.of(next(lagging), next(lagging))).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDroppedWatchReconnects(boolean http) throws InterruptedException {
        operator.getConfiguration().setOnlyHttpWatches(http);
        operator.getConfiguration().setWatchReconnectInterval(10);
        var seen = watch(operator);
        map(test, "first").create();
        assertThat(next(seen)).isEqualTo("first");
        var reconnect =
                cluster.inject(
                        Fault.delay(Duration.ZERO).verb("watch").namespace(test.getNamespace()));
        assertThat(cluster.inject(Fault.watchDrop().namespace(test.getNamespace())).hits())
                .isEqualTo(1);
        map(test, "a").create();
        Polling.await("a new watch").until(() -> reconnect.hits() == 1);
        assertThat(next(seen)).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOpenOrTheNextWatchExpires(boolean open) throws InterruptedException {
        var fault = Fault.watchExpiry().namespace(test.getNamespace());
        if (!open) {
            cluster.inject(fault);
        }
        var seen = watch(operator);
        if (open) {
            cluster.inject(fault);
        }
        assertThat(next(seen)).isEqualTo("gone");
    }

    private static Socket send(ClusterConnection connection, String host, String path)
            throws IOException {
        var socket =
                new Socket(
                        InetAddress.getLoopbackAddress(), URI.create(connection.url()).getPort());
        socket.getOutputStream()
                .write(
                        "GET %s HTTP/1.1\r\nHost: %s\r\n\r\n"
                                .formatted(URI.create(connection.url()).getPath() + path, host)
                                .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void aWatchThatItsClientClosedIsNotHit(ClusterConnection connection) throws IOException {
        try (var watch =
                send(
                        connection,
                        "localhost",
                        "/api/v1/secrets?watch=true&fieldSelector=metadata.name%3Dnone")) {
            assertThat(watch.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
        }
        Polling.await("the end of the watch")
                .until(() ->
                        cluster.inject(Fault.watchLag(Duration.ZERO).resource("secrets")).hits()
                                == 0);
    }

    @Test
    void aForeignHostNameIsRejected(ClusterConnection connection) throws IOException {
        try (var request = send(connection, "example.com", "/api/v1/secrets")) {
            assertThat(request.getInputStream().readNBytes(12))
                    .asString()
                    .isEqualTo("HTTP/1.1 400");
        }
    }

    @Test
    void mistakesAreRejected() {
        assertThatThrownBy(() -> Fault.error(200)).hasMessage("code must be 400 to 599, not 200");
        assertThatThrownBy(() -> Fault.lostResponse().verb("POST")).hasMessageContaining("create");
        assertThatThrownBy(() -> Fault.lostResponse().resource("ConfigMap"))
                .hasMessageContaining("such as pods");
        assertThatThrownBy(() -> cluster.connect("my operator"))
                .hasMessageContaining("only letters");
    }

    @Test
    void theTimelineShowsChangesAndRejectionsButNoSecretValue() {
        var secret =
                operator.resource(
                        new SecretBuilder()
                                .withNewMetadata()
                                .withName("s")
                                .endMetadata()
                                .addToData("key", "c2VjcmV0")
                                .build());
        secret.create();
        secret.edit(each ->
                new SecretBuilder(each)
                        .editMetadata()
                        .addToAnnotations("a", "<b>")
                        .endMetadata()
                        .build());
        assertThatThrownBy(secret::create).isInstanceOf(KubernetesClientException.class);
        assertThat(cluster.timeline())
                .containsSubsequence(
                        "operator: create Secret " + test.getNamespace() + "/s",
                        "+ data.key: <sha256:",
                        "+ metadata.annotations.a: \"<b>\"",
                        "operator: create secrets s failed with 409")
                .doesNotContain("c2VjcmV0");
        assertThat(cluster.backend.timelineHtml(0, "<i>")).doesNotContain("\"<b>", ";<b>", "<i>");
    }
}
