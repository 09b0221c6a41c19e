package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.memory.ContainerScript;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClass;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Tests, through the API, how the controllers handle Gateways. */
@Tag("nightly")
class GatewaysTest {

    @Test
    void aGatewayGetsAnAddressAndItsRoutesGetAStatus(@TempDir Path directory) throws Exception {
        try (var cluster = InProcessCluster.scripted(directory, ContainerScript.runningForever())) {
            var client = cluster.client();
            await(
                    "the class",
                    () -> classOf(client),
                    each -> each != null && each.getStatus() != null);
            replaceCrd(client);

            create(
                    client,
                    """
                    apiVersion: gateway.networking.k8s.io/v1
                    kind: Gateway
                    metadata: {name: web, namespace: default}
                    spec:
                      gatewayClassName: kaptan
                      listeners: [{name: http, port: 80, protocol: HTTP}]
                    """);
            create(
                    client,
                    """
                    apiVersion: gateway.networking.k8s.io/v1
                    kind: HTTPRoute
                    metadata: {name: r, namespace: default}
                    spec:
                      parentRefs: [{name: web}]
                      rules: [{backendRefs: [{name: none, port: 80}]}]
                    """);
            var gateways = client.resources(Gateway.class).inNamespace("default").withName("web");
            var served =
                    await(
                            "an address and a route",
                            gateways::get,
                            each ->
                                    hasCondition(each.getStatus().getConditions(), "Programmed")
                                            && each.getStatus()
                                                            .getListeners()
                                                            .getFirst()
                                                            .getAttachedRoutes()
                                                    == 1);
            var services = client.services().inNamespace("default").withName("gateway-web");
            assertThat(served.getStatus().getAddresses().getFirst().getValue())
                    .isEqualTo(
                            services.get()
                                    .getStatus()
                                    .getLoadBalancer()
                                    .getIngress()
                                    .getFirst()
                                    .getIp());
            var routes = client.resources(HTTPRoute.class).inNamespace("default").withName("r");
            var parent = routes.get().getStatus().getParents().getFirst();
            assertThat(hasCondition(parent.getConditions(), "Accepted")).isTrue();
            assertThat(hasCondition(parent.getConditions(), "ResolvedRefs")).isFalse();

            assertThat(resolvedRefsForMissingCertificate(client)).containsOnly("False");

            var gone = gateways.delete();
            await("the end of the Service", services::get, Objects::isNull);
            await("the end of what was said", routes::get, each -> each.getStatus() == null);
        }
    }

    /**
     * Collects the first listener's {@code ResolvedRefs} condition until the Gateway has an
     * address.
     */
    private static List<String> resolvedRefsForMissingCertificate(KubernetesClient client)
            throws Exception {
        var output = new CopyOnWriteArrayList<String>();
        var reported = new CountDownLatch(1);
        try (var watch =
                client.resources(Gateway.class)
                        .inNamespace("default")
                        .withName("secure")
                        .watch(
                                new Watcher<>() {
                                    @Override
                                    public void eventReceived(Action action, Gateway gateway) {
                                        var status = gateway.getStatus();
                                        if (status != null && !status.getListeners().isEmpty()) {
                                            status
                                                    .getListeners()
                                                    .getFirst()
                                                    .getConditions()
                                                    .stream()
                                                    .filter(each ->
                                                            each.getType().equals("ResolvedRefs"))
                                                    .forEach(each -> output.add(each.getStatus()));
                                        }
                                        if (status != null && !status.getAddresses().isEmpty()) {
                                            reported.countDown();
                                        }
                                    }

                                    @Override
                                    public void onClose(WatcherException cause) {}
                                })) {
            create(
                    client,
                    """
                    apiVersion: gateway.networking.k8s.io/v1
                    kind: Gateway
                    metadata: {name: secure, namespace: default}
                    spec:
                      gatewayClassName: kaptan
                      listeners:
                        - name: https
                          port: 443
                          protocol: HTTPS
                          tls: {certificateRefs: [{name: none}]}
                    """);
            assertThat(reported.await(1, TimeUnit.MINUTES)).isTrue();
        }
        return output;
    }

    private static GatewayClass classOf(KubernetesClient client) {
        return client.apiextensions()
                                .v1()
                                .customResourceDefinitions()
                                .withName("gatewayclasses.gateway.networking.k8s.io")
                                .get()
                        == null
                ? null
                : client.resources(GatewayClass.class).withName("kaptan").get();
    }

    /** Replaces the CRD as {@code helm install} does with the manifest of another release. */
    private static void replaceCrd(KubernetesClient client) {
        var there =
                client.apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName("referencegrants.gateway.networking.k8s.io")
                        .get();
        var other =
                new CustomResourceDefinitionBuilder()
                        .withNewMetadata()
                        .withName(there.getMetadata().getName())
                        .withAnnotations(there.getMetadata().getAnnotations())
                        .addToAnnotations("gateway.networking.k8s.io/bundle-version", "v1.4.0")
                        .endMetadata()
                        .withSpec(there.getSpec())
                        .editSpec()
                        .withVersions(there.getSpec().getVersions().getLast())
                        .endSpec()
                        .build();
        var applied = client.resource(other).fieldManager("helm").serverSideApply();
        assertThat(applied.getSpec().getVersions()).hasSize(1);
    }

    private static void create(KubernetesClient client, String yaml) {
        HasMetadata object = Serialization.unmarshal(yaml);
        var created = client.resource(object).create();
    }

    private static boolean hasCondition(List<Condition> conditions, String type) {
        return conditions.stream()
                .anyMatch(each -> each.getType().equals(type) && each.getStatus().equals("True"));
    }
}
