package dev.kaptan.controller.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.Instant;

@Timeout(120)
class NamespaceControllerTest {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private SimulatedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        context -> new NamespaceController(context, true));
        cluster.client
                .resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName("old")
                                .endMetadata()
                                .build())
                .create();
        create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void create(String yaml) {
        cluster.client.resource("---\n" + yaml).inNamespace("old").create();
    }

    private Resource<Namespace> namespace() {
        return cluster.client.namespaces().withName("old");
    }

    private void deleteAndAwait(String message) {
        namespace().delete();
        cluster.eventually(
                message,
                () -> namespace().get().getStatus().getConditions(),
                conditions ->
                        conditions.stream().anyMatch(each -> each.getMessage().contains(message)));
    }

    /** Advances the clock and waits until the controller has scheduled its next attempt. */
    private void advance(Duration time) {
        cluster.clock.advance(time);
        cluster.eventually("the next attempt", cluster.clock::pendingTasks, count -> count > 0);
    }

    @Test
    void checksOnlyWhatRemainsOfAStuckNamespaceAndLessAndLessOften() {
        create(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: held, finalizers:"
                        + " [example.com/hold]}}");
        create("{apiVersion: v1, kind: Secret, metadata: {name: free}}");
        deleteAndAwait("configmaps. has 1 resource instances");
        assertThat(cluster.client.secrets().inNamespace("old").list().getItems()).isEmpty();
        advance(Duration.ofMinutes(5));

        long before = cluster.requests();
        for (int i = 0; i < 60; i++) {
            advance(Duration.ofSeconds(2));
        }
        assertThat(cluster.requests() - before).as("one list in 30 seconds").isBetween(3L, 8L);

        cluster.client
                .configMaps()
                .inNamespace("old")
                .withName("held")
                .patch(MERGE, "{\"metadata\":{\"finalizers\":null}}");
        cluster.clock.advance(Duration.ofSeconds(30));
        cluster.eventually("the namespace is gone", () -> namespace().get() == null, gone -> gone);
    }

    @Test
    void deletesTheRestAsSoonAsTheLastPodIsGone() {
        create(
                "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeName: node,"
                        + " containers: [{name: c, image: i}]}}");
        create("{apiVersion: v1, kind: ConfigMap, metadata: {name: c}}");
        cluster.client
                .v1()
                .events()
                .resource(
                        new EventBuilder()
                                .withNewMetadata()
                                .withNamespace("old")
                                .withName("e")
                                .endMetadata()
                                .withNewInvolvedObject()
                                .withNamespace("old")
                                .endInvolvedObject()
                                .build())
                .create();
        deleteAndAwait("pods. has 1 resource instances");
        advance(Duration.ofMinutes(5));
        assertThat(cluster.client.configMaps().inNamespace("old").list().getItems()).hasSize(1);

        cluster.client.pods().inNamespace("old").withName("p").withGracePeriod(0).delete();
        cluster.eventually("the namespace is gone", () -> namespace().get() == null, gone -> gone);
        assertThat(cluster.client.configMaps().inNamespace("old").list().getItems()).isEmpty();
        assertThat(cluster.client.v1().events().inNamespace("old").list().getItems()).isEmpty();
    }

    @Test
    void keepsTheNamespaceWhileAResourceCannotBeListed() {
        create("{apiVersion: v1, kind: Secret, metadata: {name: s}}");
        cluster.failNext("GET", "/namespaces/old/secrets", 403);
        namespace().delete();
        cluster.eventually(
                "the namespace is gone",
                () -> {
                    cluster.clock.advance(Duration.ofSeconds(1));
                    return namespace().get() == null;
                },
                gone -> gone);
        assertThat(cluster.client.secrets().inNamespace("old").list().getItems()).isEmpty();
    }
}
