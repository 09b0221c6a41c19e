package dev.kaptan.controller.daemonset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.Map;

class DaemonSetRevisionLabelTest {
    @Test
    void aRevisionWithoutAHashIsLabeledWithItsName() throws Exception {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), DaemonSetController::new)) {
            cluster.apply(
                    """
                    apiVersion: apps/v1
                    kind: DaemonSet
                    metadata: {name: agent}
                    spec:
                      selector: {matchLabels: {app: agent}}
                      template:
                        metadata: {labels: {app: agent}}
                        spec: {containers: [{name: c, image: busybox}]}
                    """);
            var revisions = cluster.client.apps().controllerRevisions().inNamespace("default");
            var revision =
                    cluster.eventually(
                                    "a revision",
                                    () -> revisions.list().getItems(),
                                    found -> !found.isEmpty())
                            .getFirst();

            revision.getMetadata().setLabels(Map.of("app", "agent"));
            revisions.resource(revision).update();

            cluster.eventually(
                    "the label",
                    () ->
                            revisions
                                    .withLabel(
                                            DaemonPodFactory.HASH, revision.getMetadata().getName())
                                    .list()
                                    .getItems(),
                    found -> found.size() == 1);
            assertThat(revisions.list().getItems()).hasSize(1);
        }
    }
}
