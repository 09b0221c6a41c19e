package dev.kaptan.controller.gateway;

import static dev.kaptan.controller.gateway.GatewayConformanceTest.await;
import static dev.kaptan.controller.gateway.GatewayConformanceTest.manifest;
import static dev.kaptan.controller.gateway.GatewayConformanceTest.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.controller.component.DisabledComponentCleaner;
import dev.kaptan.controller.ingress.IngressController;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.plugin.controller.ControlLoop;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersionBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Tests the controller with the CRDs of another release. */
class ReplacedCrdsTest {
    /** These are the versions of the experimental channel of release 1.3. */
    @Test
    void anOlderReleaseReplacesTheCrdsAndThenDisablingRemovesOnlyOurObjects() throws Exception {
        var contexts = new ArrayList<ManagerContext>();
        var first = new ArrayList<ControlLoop>();
        try (var other =
                start(shared -> {
                    contexts.add(shared);
                    first.add(new GatewayController(shared));
                    return first.getFirst();
                })) {
            first.getFirst().close();
            replaceCrd(other, "backendtlspolicies", "v1alpha3");
            Stream.of("tlsroutes", "tcproutes", "udproutes")
                    .forEach(kind -> replaceCrd(other, kind, "v1alpha2"));
            var services = other.client.services().inAnyNamespace();
            try (var gateways = new GatewayController(contexts.getFirst());
                    var ingresses = new IngressController(contexts.getFirst())) {
                gateways.start();
                ingresses.start();
                other.apply(
                        manifest(
                                "default",
                                "Gateway",
                                "g",
                                "gatewayClassName: kaptan, listeners: [{name: l, port: 80,"
                                        + " protocol: HTTP}]"));
                other.apply(
                        """
                        apiVersion: v1
                        kind: List
                        items:
                          - {apiVersion: v1, kind: Service, metadata: {name: mine}, spec: {ports: [{port: 80}]}}
                          - apiVersion: networking.k8s.io/v1
                            kind: Ingress
                            metadata: {name: i}
                            spec: {ingressClassName: nginx, defaultBackend: {service: {name: mine, port: {number: 80}}}}
                        """);
                await(
                        other,
                        () -> SimulatedCluster.names(services.list().getItems()),
                        all -> all.containsAll(List.of("gateway-g", "kaptan-ingress")));
            }
            await(
                    other,
                    () ->
                            SimulatedCluster.names(
                                    List.copyOf(
                                            contexts.getFirst()
                                                    .informers()
                                                    .of(Service.class)
                                                    .store()
                                                    .list())),
                    all -> all.containsAll(List.of("gateway-g", "kaptan-ingress")));
            try (var cleaner =
                    new DisabledComponentCleaner(
                            Set.of(BuiltInComponent.INGRESS, BuiltInComponent.GATEWAY),
                            contexts.getFirst())) {
                cleaner.start();
                await(
                        other,
                        () -> SimulatedCluster.names(services.list().getItems()),
                        all -> !all.contains("gateway-g") && !all.contains("kaptan-ingress"));
            }
            assertThat(SimulatedCluster.names(services.list().getItems())).contains("mine");
            assertThat(other.client.resources(IngressClass.class).list().getItems()).isEmpty();
            assertThat(other.client.resources(GatewayClass.class).list().getItems()).isEmpty();
        }
    }

    private static void replaceCrd(SimulatedCluster in, String kind, String version) {
        var crd = GatewayApiCrds.read(kind, in.client.getKubernetesSerialization());
        var only =
                new CustomResourceDefinitionVersionBuilder(crd.getSpec().getVersions().getFirst())
                        .withName(version)
                        .withStorage(true)
                        .build();
        crd.getSpec().setVersions(List.of(only));
        var applied = in.client.resource(crd).fieldManager("helm").serverSideApply();
        assertThat(applied.getSpec().getVersions())
                .singleElement()
                .extracting("name")
                .isEqualTo(version);
        assertThatThrownBy(() ->
                        in.client
                                .resource(
                                        GatewayApiCrds.read(
                                                kind, in.client.getKubernetesSerialization()))
                                .fieldManager("another")
                                .serverSideApply())
                .hasMessageContaining("conflict");
    }
}
