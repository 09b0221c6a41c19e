package dev.kaptan.controller.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

class StatefulSetScenariosTest {
    private SimulatedCluster cluster;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"), StatefulSetController::new);
        cluster.apply(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db}
                spec:
                  replicas: 2
                  serviceName: db
                  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers: [{name: c, image: "postgres:16"}]
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec:
                      accessModes: [ReadWriteOnce]
                      resources: {requests: {storage: 1Gi}}
                """);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private StatefulSet read() {
        return cluster.client.apps().statefulSets().inNamespace("default").withName("db").get();
    }

    private void edit(UnaryOperator<StatefulSetBuilder> change) {
        cluster.client
                .apps()
                .statefulSets()
                .inNamespace("default")
                .withName("db")
                .unlock()
                .edit(set -> change.apply(new StatefulSetBuilder(set)).build());
    }

    private Pod awaitPod(String name, String image) {
        return cluster.eventually(
                name + " of " + image,
                () -> cluster.client.pods().inNamespace("default").withName(name).get(),
                pod ->
                        pod != null
                                && pod.getSpec()
                                        .getContainers()
                                        .getFirst()
                                        .getImage()
                                        .equals(image));
    }

    private List<PersistentVolumeClaim> claims() {
        return cluster.client.persistentVolumeClaims().inNamespace("default").list().getItems();
    }

    @Test
    void podsStartInOrderWithOwnDnsNamesAndClaimsAndUpdateInReverse() {
        var first = awaitPod("db-0", "postgres:16");
        assertThat(first.getSpec().getHostname()).isEqualTo("db-0");
        assertThat(first.getSpec().getSubdomain()).isEqualTo("db");
        assertThat(first.getMetadata().getLabels())
                .containsEntry("apps.kubernetes.io/pod-index", "0")
                .containsEntry("statefulset.kubernetes.io/pod-name", "db-0");
        assertThat(first.getSpec().getVolumes().getFirst().getPersistentVolumeClaim())
                .extracting(claim -> claim.getClaimName())
                .isEqualTo("data-db-0");
        assertThat(SimulatedCluster.names(claims())).containsExactly("data-db-0");
        assertThat(SimulatedCluster.names(cluster.pods())).containsExactly("db-0");

        cluster.markReady(first);
        cluster.markReady(awaitPod("db-1", "postgres:16"));
        cluster.eventually(
                "both are ready",
                this::read,
                set -> Integer.valueOf(2).equals(set.getStatus().getReadyReplicas()));

        edit(set ->
                set.editSpec()
                        .editTemplate()
                        .editSpec()
                        .editFirstContainer()
                        .withImage("postgres:17")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec());
        cluster.markReady(awaitPod("db-1", "postgres:17"));
        cluster.markReady(awaitPod("db-0", "postgres:17"));
        cluster.eventually(
                "the roll-out is over",
                this::read,
                set ->
                        set.getStatus()
                                .getCurrentRevision()
                                .equals(set.getStatus().getUpdateRevision()));
        var revisions = cluster.client.apps().controllerRevisions().inNamespace("default").list();
        assertThat(revisions.getItems()).hasSize(2);

        edit(set -> set.editSpec().withReplicas(1).endSpec());
        cluster.awaitActive(1);
        assertThat(SimulatedCluster.names(cluster.pods())).containsExactly("db-0");
        var scaledAway =
                claims().stream()
                        .filter(claim -> claim.getMetadata().getName().equals("data-db-1"))
                        .findFirst()
                        .orElseThrow();
        assertThat(scaledAway.getMetadata().getOwnerReferences())
                .extracting(owner -> owner.getKind() + "/" + owner.getName())
                .containsExactly("Pod/db-1");
    }

    @Test
    void aClaimDeletedWhileItsPodIsPendingIsRecreated() {
        awaitPod("db-0", "postgres:16");
        var first = claims().getFirst();
        cluster.client.resource(first).delete();
        // The PVC protection controller does not run here.
        claims().stream()
                .filter(claim -> uid(claim).equals(uid(first)))
                .forEach(claim -> merge(claim, "{\"metadata\": {\"finalizers\": null}}"));
        cluster.eventually(
                "a new claim",
                this::claims,
                claims -> claims.size() == 1 && !uid(claims.getFirst()).equals(uid(first)));
    }

    /** The test acts as the garbage collector. */
    @Test
    void aSetDeletedWithOrphaningLeavesClaimsAndRevisionsAlone() {
        var pod = awaitPod("db-0", "postgres:16");
        merge(
                read(),
                """
                {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}}
                """);
        cluster.eventually("the set owns its claim", this::ownersOfClaim, owners -> owners == 1);
        cluster.client.resource(read()).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        awaitSetsCached();

        var orphan = "{\"metadata\": {\"ownerReferences\": null}}";
        merge(claims().getFirst(), orphan);
        revisions().forEach(revision -> merge(revision, orphan));
        for (int sync = 0; sync < 10; sync++) {
            merge(pod, "{\"metadata\": {\"annotations\": {\"look\": \"%d\"}}}".formatted(sync));
            cluster.clock.advance(Duration.ZERO);
        }
        assertThat(ownersOfClaim()).isZero();
        assertThat(revisions()).hasSize(1);
    }

    /** The controller has seen all earlier changes to sets once it has seen a later one. */
    private void awaitSetsCached() {
        cluster.apply(
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: later}
                spec:
                  selector: {matchLabels: {app: later}}
                  template:
                    metadata: {labels: {app: later}}
                    spec:
                      containers: [{name: c, image: busybox}]
                """);
        awaitPod("later-0", "busybox");
        cluster.clock.advance(Duration.ZERO);
    }

    private int ownersOfClaim() {
        return claims().getFirst().getMetadata().getOwnerReferences().size();
    }

    private List<ControllerRevision> revisions() {
        var all = cluster.client.apps().controllerRevisions().inNamespace("default");
        return all.withLabel("app", "db").list().getItems();
    }

    private static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }

    private void merge(HasMetadata object, String json) {
        cluster.client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), json);
    }
}
