package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.memory.ContainerScript;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClassBuilder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Objects;

/** Tests, through the API, how admission and the controllers handle an Ingress. */
@Tag("nightly")
class IngressesTest {

    @Test
    void anIngressGetsItsClassAndTheSharedAddress(@TempDir Path directory) throws Exception {
        try (var cluster = InProcessCluster.scripted(directory, ContainerScript.runningForever())) {
            var client = cluster.client();
            await(
                    "the default class",
                    () -> client.network().v1().ingressClasses().withName("kaptan").get(),
                    Objects::nonNull);
            var services = client.services().inNamespace("kube-system").withName("kaptan-ingress");
            assertThat(services.get()).isNull();

            client.resource(ingress("own", null)).create();
            client.resource(ingress("other", "another")).create();
            var ingresses = client.network().v1().ingresses().inNamespace("default");
            var served =
                    await(
                            "an address",
                            () -> ingresses.withName("own").get(),
                            each -> !address(each).isEmpty());
            assertThat(served.getSpec().getIngressClassName()).isEqualTo("kaptan");
            assertThat(address(served))
                    .isEqualTo(
                            services.get()
                                    .getStatus()
                                    .getLoadBalancer()
                                    .getIngress()
                                    .getFirst()
                                    .getIp());
            assertThat(address(ingresses.withName("other").get())).isEmpty();

            client.resource(ingress("nginx", "nginx")).create();
            await(
                    "an address for the class nginx",
                    () -> ingresses.withName("nginx").get(),
                    each -> !address(each).isEmpty());
            client.resource(
                            new IngressClassBuilder()
                                    .withNewMetadata()
                                    .withName("nginx")
                                    .endMetadata()
                                    .withNewSpec()
                                    .withController("k8s.io/ingress-nginx")
                                    .endSpec()
                                    .build())
                    .create();
            await(
                    "the other controller to get the Ingress",
                    () -> ingresses.withName("nginx").get(),
                    each -> address(each).isEmpty());

            var gone = ingresses.withName("own").delete();
            await("the end of the Service", services::get, Objects::isNull);
        }
    }

    private static String address(Ingress ingress) {
        var status = ingress.getStatus();
        return status == null
                        || status.getLoadBalancer() == null
                        || status.getLoadBalancer().getIngress().isEmpty()
                ? ""
                : status.getLoadBalancer().getIngress().getFirst().getIp();
    }

    private static Ingress ingress(String name, String className) {
        return new IngressBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withIngressClassName(className)
                .withNewDefaultBackend()
                .withNewService()
                .withName("web")
                .withNewPort()
                .withNumber(80)
                .endPort()
                .endService()
                .endDefaultBackend()
                .endSpec()
                .build();
    }
}
