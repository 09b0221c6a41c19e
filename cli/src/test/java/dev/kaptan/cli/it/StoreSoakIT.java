package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;
import dev.kaptan.testing.TestParts;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs a store, two gateways, the controllers and the scheduler as processes, under steady churn
 * and with faults. {@code -Dkaptan.soak.minutes=60} selects the long form.
 */
@Tag("nightly")
class StoreSoakIT {
    private static final Duration LENGTH =
            Duration.ofMinutes(Long.getLong("kaptan.soak.minutes", 5));
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(125);
    private static final int WRITES_PER_ROUND = 80;
    private static final int FAULTS = LENGTH.toMinutes() < 30 ? 4 : 16;

    /**
     * On a busy host, the run takes longer rather than writing less than twice {@link #MAX_GROWTH}.
     */
    private static final int MIN_ROUNDS = 22;

    private static final long MAX_GROWTH = 24 << 20;

    private static final String DEPLOYMENT =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: default}
            spec:
              replicas: %d
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: web}]}
            """;

    private final Map<String, ServiceProcess> services = new LinkedHashMap<>();
    private final List<KubernetesClient> gateways = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    static Stream<SeparateStore.Kind> stores() {
        return TestParts.select(List.of(SeparateStore.Kind.values()));
    }

    @AfterEach
    void stop() {
        gateways.forEach(KubernetesClient::close);
        services.values().forEach(ServiceProcess::close);
    }

    @ParameterizedTest
    @MethodSource("stores")
    void listsAndWatchesFollowTheModelAndSizesLevelOff(SeparateStore.Kind kind) throws Exception {
        try (var store = new SeparateStore(kind, directory)) {
            startGateway("gateway", store.apiPort(), store);
            startGateway("second-gateway", FreePort.any(), store);
            start(
                    "controllers",
                    "controller.ControllerApplication",
                    "client.kubeconfig=" + directory.resolve("controller-manager.conf"),
                    "controller.root-ca=" + key("ca.crt"));
            start(
                    "scheduler",
                    "scheduler.SchedulerApplication",
                    "client.kubeconfig=" + directory.resolve("scheduler.conf"));
            scaleTo(1);
            try (var churn = new ConfigMapChurn(gateways)) {
                soak(kind, store, churn);
            }
        }
    }

    private void soak(SeparateStore.Kind kind, SeparateStore store, ConfigMapChurn churn)
            throws InterruptedException {
        var faults = new ArrayList<>(store.faults());
        faults.add(services.get("second-gateway")::crash);
        var peaks = List.of(new LinkedHashMap<String, Long>(), new LinkedHashMap<String, Long>());
        var begin = Instant.now();
        int injected = 0;
        for (int round = 0; progress(begin, round) < 1; round++) {
            double progress = progress(begin, round);
            var peak = peaks.get(progress < 0.5 ? 0 : 1);
            boolean faulty = progress * (FAULTS + 1) >= injected + 1;
            if (!faulty) {
                churnDuring(churn, () -> {});
            } else if (injected++ % 4 == 1 && store.database() != null) {
                failOver(store, churn);
            } else {
                Collections.rotate(faults, 1);
                churnDuring(churn, faults.getFirst());
            }
            churn.check(!faulty);
            scaleTo(1 + round % 3);
            peak.merge("disk", store.bytesOnDisk(), Math::max);
            if (round % Math.max(2, LENGTH.toMinutes() / 4) == 0) {
                heaps(kind, store).forEach((name, bytes) -> peak.merge(name, bytes, Math::max));
            }
        }
        System.out.printf(
                "%s: %d writes and %d faults in %s; peak bytes in each half: %s%n",
                kind, churn.writes(), injected, Duration.between(begin, Instant.now()), peaks);

        assertThat(peaks.getLast())
                .containsOnlyKeys(peaks.getFirst().keySet())
                .allSatisfy((name, peak) ->
                        assertThat(peak - peaks.getFirst().get(name))
                                .as("the growth of %s in the second half", name)
                                .isLessThan(MAX_GROWTH));
    }

    private static double progress(Instant begin, int round) {
        return Math.min(
                (double) round / MIN_ROUNDS,
                (double) Duration.between(begin, Instant.now()).toMillis() / LENGTH.toMillis());
    }

    private static void churnDuring(ConfigMapChurn churn, Runnable fault)
            throws InterruptedException {
        var running =
                CompletableFuture.runAsync(
                        fault,
                        CompletableFuture.delayedExecutor(
                                1, TimeUnit.SECONDS, Thread::startVirtualThread));
        for (int i = 0; i < WRITES_PER_ROUND || !running.isDone(); i++) {
            var next = Instant.now().plus(WRITE_INTERVAL);
            churn.write();
            Thread.sleep(Duration.between(Instant.now(), next));
        }
        running.join();
    }

    private static void failOver(SeparateStore store, ConfigMapChurn churn) {
        var standby = store.database().newStandby();
        standby.detach();
        churn.writeDoomed();
        standby.takeOver();
        for (int i = 0; i < 5; i++) {
            churn.write();
        }
    }

    /** The controllers make the Pods, and the scheduler says that no node fits. */
    private void scaleTo(int replicas) {
        var client = gateways.getFirst();
        Polling.await(replicas + " Pods", PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                .untilAsserted(() -> {
                    client.resource(DEPLOYMENT.formatted(replicas)).serverSideApply();
                    assertThat(client.pods().inNamespace("default").list().getItems())
                            .hasSize(replicas)
                            .allSatisfy(pod ->
                                    assertThat(pod.getStatus().getConditions()).isNotEmpty());
                });
    }

    private Map<String, Long> heaps(SeparateStore.Kind kind, SeparateStore store) {
        var heaps = new LinkedHashMap<String, Long>();
        Stream.of("gateway", "controllers", "scheduler")
                .forEach(name -> heaps.put(name, services.get(name).liveHeap()));
        if (kind != SeparateStore.Kind.ETCD) {
            heaps.put("store", store.server().liveHeap());
        }
        return heaps;
    }

    private void startGateway(String name, int port, SeparateStore store) {
        start(
                name,
                "gateway.GatewayApplication",
                "gateway.listen=127.0.0.1:" + port,
                "gateway.encryption-provider-config=" + key("encryption.yaml"),
                "gateway.service-account.signing-key=" + key("sa.key"),
                "gateway.tls.certificate=" + key("apiserver.crt"),
                "gateway.tls.key=" + key("apiserver.key"),
                "gateway.tls.client-ca=" + key("ca.crt"),
                "gateway.store.endpoints=" + store.url(),
                "gateway.store.compaction-interval=10s",
                "gateway.store.ca=" + key("etcd/ca.crt"),
                "gateway.store.certificate=" + key("apiserver-etcd-client.crt"),
                "gateway.store.key=" + key("apiserver-etcd-client.key"));
        var config =
                new ConfigBuilder(Config.fromKubeconfig(directory.resolve("kubeconfig").toFile()))
                        .withMasterUrl("https://127.0.0.1:" + port)
                        .withRequestRetryBackoffLimit(0)
                        .build();
        var client = KubernetesClientFactory.builder().withConfig(config).build();
        gateways.add(client);
        Polling.await(name + ", which logs to " + directory, PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> "ok".equals(client.raw("/readyz")));
    }

    private void start(String name, String mainClass, String... properties) {
        var arguments =
                Stream.concat(
                        Stream.of("--server.port=0"),
                        Stream.of(properties).map("--kaptan."::concat));
        services.put(
                name,
                new ServiceProcess(
                        directory.resolve(name + ".log"),
                        ServiceProcess.java(mainClass, arguments)));
    }

    private Path key(String name) {
        return directory.resolve("pki").resolve(name);
    }
}
