package dev.kaptan.controller.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Deletions while an informer has not listed, as right after a start. */
class GarbageCollectorControllerTest {

    private static final String SECRETS = "/api/v1/secrets";

    /** Enough for minutes of the informer's backoff. */
    private static final int FAILED_LISTS = 30;

    private static final String CRD =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec: {group: example.com, scope: Cluster, names: {plural: widgets, kind: Widget}, versions: [%s]}
            """;
    private static final String VERSION =
            "{name: %s, served: true, storage: %s, schema: {openAPIV3Schema: {type: object}}}";

    private SimulatedCluster cluster;

    @BeforeEach
    void failTheListsOfSecrets() throws Exception {
        cluster = new SimulatedCluster(Instant.parse("2026-01-01T12:00:00Z"));
        failLists(SECRETS);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void collectsTheDependentOfAnOwnerThatNoInformerSaw() {
        var owner = secret("owner");
        var dependent = configMap("dependent", referenceTo(owner));
        startCollector();
        cluster.client.resource(owner).delete();
        awaitDeletion(dependent);
    }

    @Test
    void aWrongReferenceDoesNotHideSuchAnOwnerFromItsOtherDependents() {
        var owner = secret("owner");
        var wrong = configMap("a", referenceTo(owner).edit().withName("other").build());
        var dependent = configMap("b", referenceTo(owner));
        startCollector();
        awaitDeletion(wrong);
        cluster.client.resource(owner).delete();
        awaitDeletion(dependent);
    }

    @ParameterizedTest
    @EnumSource(names = {"ORPHAN", "FOREGROUND"})
    void aFinalizerWaitsUntilAllDependentsAreListed(DeletionPropagation policy) {
        var owner = configMap("owner");
        var dependent = secret("dependent", referenceTo(owner));
        cluster.client.resource(owner).withPropagationPolicy(policy).delete();
        startCollector();
        assertThat(current(owner)).isNotNull();

        allowLists(SECRETS);
        cluster.eventually("all lists", cluster::unsynced, List::isEmpty);
        awaitDeletion(owner);
        if (policy == DeletionPropagation.ORPHAN) {
            assertThat(current(dependent).getMetadata().getOwnerReferences()).isEmpty();
        } else {
            assertThat(current(dependent)).isNull();
        }
    }

    @Test
    void aForegroundDeletionWaitsForTheDependentsOfDependents() {
        var owner = configMap("owner");
        var middle = configMap("middle", referenceTo(owner));
        secret("last", referenceTo(middle));
        cluster.client
                .resource(owner)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
        startCollector();
        assertThat(current(middle)).isNotNull();
    }

    @Test
    void aResourceThatCannotBeListedDelaysAFinalizerOnlyUntilTheTimeout() {
        var owner = configMap("owner");
        var dependents =
                IntStream.range(0, 20)
                        .mapToObj(i -> configMap("d" + i, referenceTo(owner)))
                        .toList();
        cluster.client
                .resource(owner)
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
        startCollector();
        for (var dependent : dependents) {
            cluster.client.resource(dependent).delete();
            cluster.clock.advance(Duration.ofSeconds(1));
        }
        cluster.clock.advance(OwnerGraphBuilder.SYNC_TIMEOUT);
        awaitDeletion(owner);
    }

    @Test
    void collectsTheDependentOfAnOwnerThatIsDeletedWhileItsVersionChanges() {
        cluster.apply(CRD.formatted(VERSION.formatted("v1", true)));
        var widgets = "/apis/example.com/v1/widgets";
        var widget =
                "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"w\"}}";
        var created =
                Polling.await("the CRD")
                        .until(() -> cluster.client.raw(widgets, "POST", widget), Objects::nonNull);
        var owner =
                cluster.client
                        .getKubernetesSerialization()
                        .unmarshal(created, GenericKubernetesResource.class);
        var dependent = configMap("dependent", referenceTo(owner));
        startCollector();
        cluster.eventually("the list", cluster::unsynced, List.of(SECRETS)::equals);

        var newWidgets = "/apis/example.com/v2/widgets";
        failLists(newWidgets);
        cluster.client
                .resource(
                        CRD.formatted(
                                VERSION.formatted("v1", true)
                                        + ","
                                        + VERSION.formatted("v2", false)))
                .update();
        Polling.await("the new informer")
                .until(() -> {
                    cluster.clock.advance(Duration.ofMinutes(1));
                    return cluster.unsynced().contains(newWidgets);
                });
        cluster.client.raw(widgets + "/w", "DELETE", null);
        allowLists(newWidgets);
        awaitDeletion(dependent, Duration.ofMinutes(1));
    }

    private void allowLists(String path) {
        for (int i = 0; i < FAILED_LISTS; i++) {
            var unused = catchThrowable(() -> cluster.client.raw(path));
        }
    }

    private void failLists(String path) {
        for (int i = 0; i < FAILED_LISTS; i++) {
            cluster.failNext("GET", path, 403);
        }
    }

    /** Returns when the collector has processed all ConfigMaps. */
    private void startCollector() {
        var absent = referenceTo(configMap("marker")).edit().withUid("absent").build();
        var last = configMap("z", absent);
        cluster.start(GarbageCollectorController::new);
        Polling.await("the first deletion").until(() -> current(last) == null);
        cluster.clock.advance(Duration.ZERO);
    }

    private void awaitDeletion(HasMetadata object) {
        awaitDeletion(object, Duration.ofMillis(100));
    }

    private void awaitDeletion(HasMetadata object, Duration clockStep) {
        Polling.await("the deletion of " + object.getMetadata().getName())
                .until(() -> {
                    cluster.clock.advance(clockStep);
                    return current(object) == null;
                });
    }

    private HasMetadata current(HasMetadata object) {
        return cluster.client.resource(object).get();
    }

    private HasMetadata configMap(String name, OwnerReference... owners) {
        return create(new ConfigMap(), name, owners);
    }

    private HasMetadata secret(String name, OwnerReference... owners) {
        return create(new Secret(), name, owners);
    }

    private HasMetadata create(HasMetadata object, String name, OwnerReference... owners) {
        object.setMetadata(
                new ObjectMetaBuilder()
                        .withNamespace("default")
                        .withName(name)
                        .withOwnerReferences(owners)
                        .build());
        return cluster.client.resource(object).create();
    }

    private static OwnerReference referenceTo(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withBlockOwnerDeletion(true)
                .build();
    }
}
