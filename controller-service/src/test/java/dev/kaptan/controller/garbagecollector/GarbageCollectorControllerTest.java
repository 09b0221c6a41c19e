package dev.kaptan.controller.garbagecollector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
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

/** Deletions while the informer of Secrets has not listed, as right after a start. */
class GarbageCollectorControllerTest {

    private static final String SECRETS = "/api/v1/secrets";

    /** Enough for minutes of the informer's backoff. */
    private static final int FAILED_LISTS = 30;

    private SimulatedCluster cluster;

    @BeforeEach
    void failTheListsOfSecrets() throws Exception {
        cluster = new SimulatedCluster(Instant.parse("2026-01-01T12:00:00Z"));
        for (int i = 0; i < FAILED_LISTS; i++) {
            cluster.failNext("GET", SECRETS, 403);
        }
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

        for (int i = 0; i < FAILED_LISTS; i++) {
            var unused = catchThrowable(() -> cluster.client.raw(SECRETS));
        }
        cluster.eventually("all lists", cluster::unsynced, List::isEmpty);
        awaitDeletion(owner);
        if (policy == DeletionPropagation.ORPHAN) {
            assertThat(current(dependent).getMetadata().getOwnerReferences()).isEmpty();
        } else {
            assertThat(current(dependent)).isNull();
        }
    }

    @Test
    void aResourceThatCannotBeListedDelaysAFinalizerOnlyUntilTheTimeout() {
        var owner = configMap("owner");
        cluster.client.resource(owner).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
        startCollector();
        cluster.clock.advance(OwnerGraphBuilder.SYNC_TIMEOUT);
        awaitDeletion(owner);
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
        Polling.await("the deletion of " + object.getMetadata().getName())
                .until(() -> {
                    cluster.clock.advance(Duration.ofMillis(100));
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
