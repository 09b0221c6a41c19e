package dev.kaptan.controller.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.certificates.ServingTrustBundlePublisher;
import dev.kaptan.controller.component.DisabledComponentCleaner;
import dev.kaptan.controller.gateway.GatewayController;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.PemBlock;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.Test;

import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** One object that fails does not end a sync that all objects of a controller share. */
class SharedSyncIsolationTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** Several of each, because a sync takes them in no particular order. */
    private static final List<String> NAMES =
            List.of(
                    "good1",
                    "bad-a",
                    "a-good",
                    "x-bad",
                    "good22",
                    "very-bad",
                    "so-good",
                    "bad333",
                    "zgood");

    @Test
    void damagedGatewaysDoNotKeepOthersFromGettingAService() throws Exception {
        try (var cluster = new SimulatedCluster(NOW, GatewayController::new)) {
            var classPath = "/apis/gateway.networking.k8s.io/v1/gatewayclasses/kaptan";
            await(cluster, () -> Objects.nonNull(cluster.client.raw(classPath)));
            removeSchema(cluster, "gateways.gateway.networking.k8s.io");

            createGateway(cluster, "no-listeners", "null");
            createGateway(cluster, "null-listener", "[null]");
            createGateway(cluster, "no-port", "[{\"name\": \"l\", \"protocol\": \"HTTP\"}]");
            createGateway(
                    cluster, "good", "[{\"name\": \"l\", \"protocol\": \"HTTP\", \"port\": 80}]");

            await(cluster, () -> names(cluster, Service.class).contains("gateway-good"));
        }
    }

    /** Another installer may bring a CRD that validates less. */
    private static void removeSchema(SimulatedCluster cluster, String crd) {
        var resource =
                cluster.client.apiextensions().v1().customResourceDefinitions().withName(crd);
        for (int i = 0; i < resource.get().getSpec().getVersions().size(); i++) {
            resource.patch(
                    PatchContext.of(PatchType.JSON),
                    """
                    [{"op": "replace", "path": "/spec/versions/%d/schema/openAPIV3Schema",
                      "value": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}]
                    """
                            .formatted(i));
        }
    }

    private static void createGateway(SimulatedCluster cluster, String name, String listeners) {
        var json =
                """
                {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "%s"},
                 "spec": {"gatewayClassName": "kaptan", "listeners": %s}}
                """
                        .formatted(name, listeners);
        var path = "/apis/gateway.networking.k8s.io/v1/namespaces/default/gateways";
        await(cluster, () -> succeeds(() -> cluster.client.raw(path, "POST", json)));
    }

    @Test
    void servicesThatCannotBeDeletedDoNotKeepThoseOfOtherGateways() throws Exception {
        try (var cluster = new SimulatedCluster(NOW)) {
            NAMES.forEach(name ->
                    cluster.apply(
                            """
                            apiVersion: v1
                            kind: Service
                            metadata:
                              name: %s
                              labels: {app.kubernetes.io/managed-by: kaptan-gateway}
                              ownerReferences: [{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, name: g, uid: u, controller: true}]
                            spec: {ports: [{port: 80}]}
                            """
                                    .formatted(name)));
            protectBadObjects(cluster);

            cluster.start(context ->
                    new DisabledComponentCleaner(Set.of(BuiltInComponent.GATEWAY), context));

            awaitOnlyBadObjects(cluster, Service.class);
        }
    }

    @Test
    void trustBundlesThatCannotBeDeletedDoNotKeepOtherOldOnes() throws Exception {
        try (var cluster = new SimulatedCluster(NOW)) {
            var authority = authority();
            NAMES.forEach(name ->
                    cluster.apply(
                            """
                            apiVersion: certificates.k8s.io/v1
                            kind: ClusterTrustBundle
                            metadata: {name: 'kubernetes.io:kube-apiserver-serving:%s'}
                            spec: {signerName: kubernetes.io/kube-apiserver-serving, trustBundle: "%s"}
                            """
                                    .formatted(name, authority.replace("\n", "\\n"))));
            protectBadObjects(cluster);

            cluster.start(context -> new ServingTrustBundlePublisher(authority, context));

            awaitOnlyBadObjects(cluster, ClusterTrustBundle.class);
        }
    }

    private static String authority() throws Exception {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        var any = ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()[0];
        return PemBlock.of(PemBlock.CERTIFICATE, any.getEncoded()).text();
    }

    /** Installs a webhook without a server, which fails the deletion of each bad object. */
    private static void protectBadObjects(SimulatedCluster cluster) {
        cluster.apply(
                """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: down}
                webhooks:
                  - name: down.example.io
                    admissionReviewVersions: [v1]
                    sideEffects: None
                    clientConfig: {service: {namespace: default, name: none}}
                    matchConditions: [{name: bad, expression: "request.name.contains('bad')"}]
                    rules: [{operations: [DELETE], apiGroups: ['*'], apiVersions: ['*'], resources: ['*']}]
                """);
        cluster.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: bad}");
        var probe = cluster.client.configMaps().inNamespace("default").withName("bad");
        await(cluster, () -> !succeeds(() -> probe.dryRun().delete()));
    }

    private static void awaitOnlyBadObjects(
            SimulatedCluster cluster, Class<? extends HasMetadata> kind) {
        await(
                cluster,
                () -> names(cluster, kind).stream().noneMatch(name -> name.contains("good")));
        assertThat(names(cluster, kind))
                .filteredOn(name -> name.contains("bad"))
                .hasSizeGreaterThanOrEqualTo(4);
    }

    private static List<String> names(SimulatedCluster cluster, Class<? extends HasMetadata> kind) {
        return SimulatedCluster.names(
                cluster.client.resources(kind).inNamespace("default").list().getItems());
    }

    private static boolean succeeds(Callable<?> request) throws Exception {
        try {
            request.call();
            return true;
        } catch (KubernetesClientException rejected) {
            return false;
        }
    }

    private static void await(SimulatedCluster cluster, Callable<Boolean> condition) {
        cluster.eventually(
                "the sync",
                () -> {
                    cluster.clock.advance(Duration.ofSeconds(1));
                    return condition.call();
                },
                Boolean::booleanValue);
    }
}
