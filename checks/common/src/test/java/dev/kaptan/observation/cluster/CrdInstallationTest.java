package dev.kaptan.observation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.extension.crd.CrdSchema;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.POJONode;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests the CRDs that clusters of one JVM copy from each other. */
class CrdInstallationTest {

    private static final String JSON = "application/json";
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String NAME = "caches.example.com";
    private static final String CACHES = "/apis/example.com/v1/caches";

    /** The description keeps the tests from sharing anything. */
    private final String manifest =
            """
            {"metadata": {"name": "caches.example.com"},
             "spec": {"group": "example.com", "scope": "Cluster",
               "names": {"kind": "Cache", "plural": "caches"},
               "versions": [{"name": "v1", "served": true, "storage": true, "schema": {
                 "openAPIV3Schema": {"type": "object", "description": "%s", "properties": {
                   "size": {"type": "integer", "x-kubernetes-validations": [{"rule": "self < 5"}]}}}}}]}}
            """
                    .formatted(UUID.randomUUID());

    private final AtomicInteger creations = new AtomicInteger();
    private final List<TestCluster> clusters = new ArrayList<>();

    @AfterEach
    void close() {
        clusters.forEach(TestCluster::close);
        clusters.clear();
    }

    private TestCluster start() {
        return start(KubernetesRelease.DEFAULT);
    }

    private TestCluster start(KubernetesRelease release) {
        clusters.add(
                new TestCluster(
                        clock -> InMemoryServerSettings.of(clock, 6443, true).with(release),
                        KaptanCluster.builder()));
        return clusters.getLast();
    }

    private TestCluster install(TestCluster cluster) {
        return install(cluster, () -> {});
    }

    private TestCluster install(TestCluster cluster, Runnable meanwhile) {
        cluster.installCrds(
                manifest,
                () -> {
                    creations.incrementAndGet();
                    cluster.gateway().send("POST", CRDS, JSON, manifest);
                    meanwhile.run();
                    return List.of(NAME);
                },
                crd -> {});
        return cluster;
    }

    private static void createCache(TestCluster cluster, int size) {
        var cache =
                """
                {"apiVersion": "example.com/v1", "kind": "Cache", "metadata": {"name": "a"}, "size": %d}
                """;
        cluster.gateway().send("POST", CACHES, JSON, cache.formatted(size));
    }

    private static void patchCrd(TestCluster cluster, String patch) {
        cluster.gateway().send("PATCH", CRDS + "/" + NAME, "application/json-patch+json", patch);
    }

    private static void deleteCrd(TestCluster cluster) {
        cluster.gateway().send("DELETE", CRDS + "/" + NAME, JSON, "{}");
        Polling.await("the deletion")
                .until(() -> cluster.gateway().get(CRDS).path("items").isEmpty());
    }

    @Test
    void laterClustersNeitherCreateNorCompileTheCrdsAgain() {
        var stored = Json.bytes(install(start()).gateway().get(CRDS + "/" + NAME));
        var schema =
                new WeakReference<>(
                        ((POJONode) CrdSchema.parseCrd(stored).findValue("openAPIV3Schema"))
                                .getPojo());
        close();
        System.gc();
        assertThat(schema.get()).isNotNull();

        List.of(start(), start()).parallelStream().forEach(each -> createCache(install(each), 1));

        assertThat(creations).hasValue(1);
    }

    @Test
    void aChangeOrDeletionAffectsNoOtherCluster() {
        var changed = install(start());
        var deleted = install(start());
        var untouched = install(start());

        patchCrd(
                changed,
                """
                [{"op": "remove", "path":
                  "/spec/versions/0/schema/openAPIV3Schema/properties/size/x-kubernetes-validations"}]
                """);
        Polling.await("the change").ignoreExceptions().untilAsserted(() -> createCache(changed, 9));
        createCache(deleted, 1);
        deleteCrd(deleted);

        for (var cluster : List.of(untouched, install(start()))) {
            assertThatThrownBy(() -> createCache(cluster, 9)).hasMessageContaining("self < 5");
            createCache(cluster, 1);
        }
        assertThat(creations).hasValue(1);
    }

    @Test
    void aCrdThatAnotherClientHasChangedIsNotCopied() {
        var first = start();
        install(
                first,
                () ->
                        first.client(Caller.administrator("other", Caller.Role.CLIENT))
                                .apiextensions()
                                .v1()
                                .customResourceDefinitions()
                                .withName(NAME)
                                .patch(
                                        PatchContext.of(PatchType.JSON_MERGE),
                                        "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"));

        assertThat(install(start()).gateway().get(CRDS).findValue("labels")).isNull();
    }

    @Test
    void aCrdIsCreatedWhereTheResultCouldDiffer() {
        var reinstalled = install(start());
        deleteCrd(reinstalled);
        install(reinstalled);
        assertThat(creations).as("after a deletion").hasValue(2);

        install(start(KubernetesRelease.V1_34));
        assertThat(creations).as("in another release").hasValue(3);

        var withOtherCrd = start();
        withOtherCrd
                .gateway()
                .send("POST", CRDS, JSON, manifest.replace("example.com", "example.org"));
        install(withOtherCrd);
        assertThat(creations).as("beside another CRD").hasValue(4);

        var withWebhook = start();
        withWebhook
                .gateway()
                .send(
                        "POST",
                        "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                        JSON,
                        "{\"metadata\":{\"name\":\"a\"}}");
        install(withWebhook);
        assertThat(creations).as("with a webhook").hasValue(5);
    }
}
