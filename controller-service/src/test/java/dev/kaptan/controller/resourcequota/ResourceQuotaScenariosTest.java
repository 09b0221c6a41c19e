package dev.kaptan.controller.resourcequota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests the API server's quota admission together with the controller. */
class ResourceQuotaScenariosTest {
    private static final Duration STEP = Duration.ofMillis(100);

    private static final int ROUNDS = 3;

    private SimulatedCluster cluster;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), ResourceQuotaController::new);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void quota(String hard) {
        cluster.apply(
                """
                apiVersion: v1
                kind: ResourceQuota
                metadata: {name: q}
                spec:
                  hard: {%s}
                """
                        .formatted(hard));
    }

    private void pod(String name) {
        cluster.apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec:
                  containers:
                  - {name: c, image: i, resources: {requests: {cpu: 300m}}}
                """
                        .formatted(name));
    }

    private ResourceQuota read() {
        return cluster.client.resourceQuotas().inNamespace("default").withName("q").get();
    }

    private static Map<String, String> text(Map<String, Quantity> amounts) {
        var text = new TreeMap<String, String>();
        if (amounts != null) {
            amounts.forEach((name, amount) -> text.put(name, amount.toString()));
        }
        return text;
    }

    private void awaitUsed(Map<String, String> used) {
        cluster.eventually(
                "used is " + used,
                () -> {
                    cluster.clock.advance(STEP);
                    var status = read().getStatus();
                    return status == null ? Map.of() : text(status.getUsed());
                },
                used::equals);
    }

    @Test
    void aQuotaCountsExistingObjectsAndIsFreedWhenTheyEnd() {
        pod("first");
        quota("pods: 2, requests.cpu: 1, count/pods: 5");
        awaitUsed(Map.of("pods", "1", "requests.cpu", "300m", "count/pods", "1"));
        assertThat(text(read().getStatus().getHard()))
                .isEqualTo(Map.of("pods", "2", "requests.cpu", "1", "count/pods", "5"));
        pod("second");
        assertThat(text(read().getStatus().getUsed())).containsEntry("requests.cpu", "600m");
        assertThatThrownBy(() -> pod("third"))
                .hasMessageContaining(
                        "pods \"third\" is forbidden: exceeded quota: q, requested: pods=1, used:"
                                + " pods=2, limited: pods=2");
        cluster.exit(cluster.pods().getFirst(), 0);
        awaitUsed(Map.of("pods", "1", "requests.cpu", "300m", "count/pods", "2"));
        cluster.client.pods().inNamespace("default").withGracePeriod(0).delete();
        awaitUsed(Map.of("pods", "0", "requests.cpu", "0", "count/pods", "0"));
    }

    private void claim(String name, int devices) {
        cluster.apply(
                """
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata: {name: %s}
                spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu, count: %d}}]}}
                """
                        .formatted(name, devices));
    }

    @Test
    void devicesAreLimitedByTheirClass() {
        String gpus = "gpu.deviceclass.resource.k8s.io/devices";
        claim("first", 2);
        quota(gpus + ": 3");
        awaitUsed(Map.of(gpus, "2"));
        assertThatThrownBy(() -> claim("second", 2))
                .hasMessageContaining("exceeded quota: q, requested: " + gpus + "=2");
        claim("third", 1);
        assertThat(text(read().getStatus().getUsed())).containsEntry(gpus, "3");
    }

    @Test
    void aClaimCountsAsTheExtendedResourceOfItsClassUnlessItsPodDoes() {
        String gpus = "requests.example.com/gpu";
        cluster.apply(
                """
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: gpu}
                spec: {extendedResourceName: example.com/gpu}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: p}
                spec: {containers: [{name: c, image: i, resources: {limits: {example.com/gpu: 2}}}]}
                """);
        claim("own", 1);
        quota(gpus + ": 4");
        awaitUsed(Map.of(gpus, "3"));

        assertThatThrownBy(() -> claim("more", 2))
                .hasMessageContaining("requested: " + gpus + "=2");
        claimForPod("a");
        assertThatThrownBy(() -> claimForPod("b"))
                .hasMessageContaining("requested: " + gpus + "=2");

        cluster.client
                .resources(ResourceClaim.class)
                .inNamespace("default")
                .withName("own")
                .delete();
        awaitUsed(Map.of(gpus, "2"));
    }

    private void claimForPod(String name) {
        var pod = cluster.client.pods().inNamespace("default").withName("p").get();
        cluster.apply(
                """
                apiVersion: resource.k8s.io/v1
                kind: ResourceClaim
                metadata:
                  name: %s
                  annotations: {resource.kubernetes.io/extended-resource-claim: "true"}
                  ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: %s, controller: true}]
                spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu, count: 2}}]}}
                """
                        .formatted(name, pod.getMetadata().getUid()));
    }

    /** Admission charges nothing to a quota whose usage has not been calculated yet. */
    @Test
    void aQuotaCountsObjectsCreatedDuringItsFirstCalculation() {
        for (int i = 1; i <= 20; i++) {
            quota("count/resourceclaims.resource.k8s.io: 100");
            claim("c" + i, 1);
            awaitUsed(Map.of("count/resourceclaims.resource.k8s.io", "" + i));
            cluster.client.resourceQuotas().inNamespace("default").withName("q").delete();
        }
    }

    @Test
    void aChangedQuotaIsRecalculated() {
        cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}");
        quota("configmaps: 3");
        awaitUsed(Map.of("configmaps", "1"));
        cluster.client
                .resourceQuotas()
                .inNamespace("default")
                .withName("q")
                .unlock()
                .edit(quota -> {
                    quota.getSpec()
                            .setHard(
                                    Map.of(
                                            "count/replicasets.apps",
                                            new Quantity("4"),
                                            "services.nodeports",
                                            new Quantity("1")));
                    return quota;
                });
        awaitUsed(Map.of("count/replicasets.apps", "0", "services.nodeports", "0"));
    }

    /**
     * The clock advances in real time; otherwise the controller would not wait for in-flight
     * writes.
     */
    @Test
    void aQuotaIsNeverExceededWhileObjectsAreCreatedAndDeleted() throws Exception {
        quota("count/configmaps: 5");
        awaitUsed(Map.of("count/configmaps", "0"));
        var most = new AtomicInteger();
        var writers = new ArrayList<Callable<String>>();
        for (int i = 0; i < 8; i++) {
            String name = "m" + i;
            writers.add(() -> createAndDelete(name, most));
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var running = writers.stream().map(threads::submit).toList();
            while (running.stream().anyMatch(each -> !each.isDone())) {
                Thread.sleep(STEP);
                cluster.clock.advance(STEP);
            }
            for (var each : running) {
                each.get();
            }
        }
        assertThat(most.get()).isBetween(1, 5);
        awaitUsed(Map.of("count/configmaps", "0"));
    }

    private String createAndDelete(String name, AtomicInteger most) throws InterruptedException {
        var map =
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("default")
                        .endMetadata()
                        .build();
        for (int created = 0; created < ROUNDS; ) {
            try {
                cluster.client.resource(map).create();
                created++;
                var there = cluster.client.configMaps().inNamespace("default").list().getItems();
                most.accumulateAndGet(there.size(), Math::max);
                cluster.client.resource(map).delete();
            } catch (KubernetesClientException rejection) {
                assertThat(rejection).hasMessageContaining("exceeded quota");
                Thread.sleep(20);
            }
        }
        return name;
    }
}
