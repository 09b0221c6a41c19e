package dev.kaptan.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.nodelifecycle.EvictionRates;
import dev.kaptan.controller.nodelifecycle.NodeHeartbeatTracker;
import dev.kaptan.controller.podgc.PodGcController;
import dev.kaptan.controller.replicas.ReplicaController;
import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.controller.ControlLoop;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.rbac.Subject;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tests that controllers act as their own ServiceAccounts. The test server enforces their roles.
 */
class ControllerAccountsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String ACCOUNT = "replicaset-controller";

    @Test
    void aControllerRecoversFromADeletedAccountAndAnExpiredToken() throws Exception {
        try (var cluster = new SimulatedCluster(NOW, ReplicaController::ofReplicaSets)) {
            cluster.apply(replicaSet("first"));
            var pod = cluster.awaitActive(1).getFirst();
            assertThat(pod.getMetadata().getManagedFields().getFirst().getManager())
                    .isEqualTo("kaptan-controllers");

            var before = account(cluster);
            var deleted = cluster.client.resource(before).delete();
            cluster.apply(replicaSet("second"));
            cluster.awaitActive(2);
            assertThat(account(cluster).getMetadata().getUid())
                    .isNotEqualTo(before.getMetadata().getUid());

            cluster.clock.advance(Duration.ofHours(3));
            cluster.apply(replicaSet("third"));
            cluster.awaitActive(3);
        }
    }

    @Test
    void podsOfADeletedNodeAreRemovedWithTheDefaultPermissions() throws Exception {
        try (var cluster = new SimulatedCluster(NOW, context -> new PodGcController(0, context))) {
            cluster.apply(
                    """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: left}
                    spec: {nodeName: gone, containers: [{name: c, image: busybox}]}
                    """);
            cluster.eventually(
                    "the Pod is removed",
                    () -> {
                        cluster.clock.advance(Duration.ofSeconds(10));
                        return cluster.pods();
                    },
                    List::isEmpty);
        }
    }

    private static ServiceAccount account(SimulatedCluster cluster) {
        var accounts = cluster.client.serviceAccounts().inNamespace("kube-system");
        return Objects.requireNonNull(accounts.withName(ACCOUNT).get(), ACCOUNT);
    }

    private static String replicaSet(String name) {
        return """
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: %1$s}
        spec:
          replicas: 1
          selector: {matchLabels: {app: %1$s}}
          template:
            metadata: {labels: {app: %1$s}}
            spec: {containers: [{name: c, image: busybox}]}
        """
                .formatted(name);
    }

    @Test
    void everyAccountHasDefaultRoles() throws Exception {
        var accounts = new TreeSet<String>();
        try (var cluster = new SimulatedCluster(NOW, context -> idle(context, accounts))) {
            var rbac = cluster.client.rbac();
            var bound =
                    Stream.of(
                                    rbac.clusterRoleBindings().list().getItems().stream()
                                            .flatMap(each -> each.getSubjects().stream()),
                                    rbac.roleBindings().inAnyNamespace().list().getItems().stream()
                                            .flatMap(each -> each.getSubjects().stream()))
                            .flatMap(subjects -> subjects)
                            .map(Subject::getName)
                            .toList();
            assertThat(accounts).hasSizeGreaterThan(30);
            assertThat(bound).containsAll(accounts);
        }
    }

    /** Creates all controllers without starting them. */
    private static ControlLoop idle(ManagerContext context, Set<String> accounts) {
        var noting =
                new ManagerContext(
                        context.client(),
                        context.informers(),
                        context.controllers(),
                        context.events(),
                        context.clock(),
                        context.writes(),
                        context.release(),
                        account -> {
                            accounts.add(account);
                            return context.client();
                        });
        var loops =
                new AllControllersFactory(
                                settings(), new NodeHeartbeatTracker(Duration.ofSeconds(50)))
                        .create(noting);
        AllControllersFactory.LAZY.forEach(entry -> loops.add(entry.create().apply(noting)));
        return new ControlLoop() {
            @Override
            public void start() {}

            @Override
            public void close() {
                loops.forEach(ControlLoop::close);
            }
        };
    }

    private static ControllerSettings settings() {
        return new ControllerSettings(
                new ControllerSettings.Network(
                        IpPrefix.parseOnePerFamily("10.244.0.0/16"),
                        IpPrefix.parseOnePerFamily("192.0.2.0/24"),
                        "10.96.0.10"),
                "PEM",
                null,
                1,
                new ControllerSettings.NodeLifecycle(Duration.ofDays(1), EvictionRates.DEFAULT),
                1,
                true,
                Set.of(),
                Plugins.NONE);
    }
}
