package dev.kaptan.agent.environment;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Collections.nCopies;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.DownwardApiFields;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceFieldSelector;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class EnvironmentResolverTest {
    private static final ConfigMapAndSecretSource REFERENCES =
            new ConfigMapAndSecretSource() {
                @Override
                public ConfigMap configMap(String namespace, String name) {
                    return name.equals("cm")
                            ? new ConfigMapBuilder().addToData("k", "v").build()
                            : null;
                }

                @Override
                public Secret secret(String namespace, String name) {
                    return name.equals("s")
                            ? new SecretBuilder().addToData("p", "c2VjcmV0").build()
                            : null;
                }
            };

    private static Map<String, String> of(Container container) {
        var pod = pod("Always", container);
        return new EnvironmentResolver(
                        REFERENCES,
                        new ResourceFieldResolver(() -> Map.of("cpu", new Quantity("2"))),
                        (owner, selector) -> "A='1'")
                .of(
                        pod,
                        PodContainer.mainContainers(pod).getFirst(),
                        Map.of("FROM_SERVICE", "1"),
                        new PodAddresses(List.of("192.168.0.1"), List.of("10.0.0.9")));
    }

    private static ContainerBuilder with() {
        return new ContainerBuilder(container("a"));
    }

    @Test
    void expandsPreviouslyDefinedVariables() {
        var env =
                of(
                        with().addNewEnv()
                                .withName("A")
                                .withValue("$(FROM_SERVICE)")
                                .endEnv()
                                .addNewEnv()
                                .withName("B")
                                .withValue("$(A)$(C)")
                                .endEnv()
                                .build());
        assertThat(env).containsEntry("A", "1").containsEntry("B", "1$(C)");
    }

    @Test
    void readsKeysAndWholeMapsWithPrefix() {
        var env =
                of(
                        with().addNewEnv()
                                .withName("S")
                                .withNewValueFrom()
                                .withNewSecretKeyRef("p", "s", null)
                                .endValueFrom()
                                .endEnv()
                                .addNewEnvFrom()
                                .withPrefix("X_")
                                .withNewConfigMapRef("cm", null)
                                .endEnvFrom()
                                .build());
        assertThat(env).containsEntry("S", "secret").containsEntry("X_k", "v");
    }

    @Test
    void readsFieldsAndResources() {
        var env =
                of(
                        with().addNewEnv()
                                .withName("IP")
                                .withNewValueFrom()
                                .withNewFieldRef("v1", "status.podIP")
                                .endValueFrom()
                                .endEnv()
                                .addNewEnv()
                                .withName("CPU")
                                .withNewValueFrom()
                                .withResourceFieldRef(
                                        new ResourceFieldSelector(
                                                null, new Quantity("1m"), "limits.cpu"))
                                .endValueFrom()
                                .endEnv()
                                .build());
        assertThat(env).containsEntry("IP", "10.0.0.9").containsEntry("CPU", "2000");
    }

    @Test
    void rejectsMissingReferencesUnlessOptional() {
        var missing =
                with().addNewEnv()
                        .withName("A")
                        .withNewValueFrom()
                        .withNewConfigMapKeyRef("none", "cm", null)
                        .endValueFrom()
                        .endEnv()
                        .build();
        assertThatThrownBy(() -> of(missing))
                .isInstanceOf(PodConfigException.class)
                .hasMessage("couldn't find key none in ConfigMap ns/cm");
        missing.getEnv().getFirst().getValueFrom().getConfigMapKeyRef().setOptional(true);
        assertThat(of(missing)).doesNotContainKey("A");
        var noMap = with().addNewEnvFrom().withNewSecretRef("none", null).endEnvFrom().build();
        assertThatThrownBy(() -> of(noMap)).hasMessage("secret \"none\" not found");
    }

    /** Such variables could quickly exhaust the memory of a whole cluster. */
    @Test
    void rejectsVariablesTooLargeForAProgram() {
        var megabyte = "a".repeat(1 << 20);
        var container =
                with().addNewEnv()
                        .withName("A")
                        .withValue(megabyte)
                        .endEnv()
                        .addNewEnv()
                        .withName("B")
                        .withValue("$(A)".repeat(9))
                        .endEnv()
                        .build();
        assertThatThrownBy(() -> of(container)).isInstanceOf(PodConfigException.class);
        assertThatThrownBy(() ->
                        VariableExpansion.expandAll(nCopies(9, "$(A)"), Map.of("A", megabyte)))
                .isInstanceOf(PodConfigException.class);
    }

    @Test
    void definesDockerLinkVariablesForServices() {
        var service =
                new ServiceBuilder()
                        .withNewMetadata()
                        .withName("my-db")
                        .withNamespace("ns")
                        .endMetadata()
                        .withNewSpec()
                        .withClusterIP("10.96.0.5")
                        .addNewPort()
                        .withName("sql")
                        .withPort(5432)
                        .endPort()
                        .endSpec()
                        .build();
        assertThat(ServiceEnvVars.of(pod("Always"), List.of(service)))
                .containsEntry("MY_DB_SERVICE_HOST", "10.96.0.5")
                .containsEntry("MY_DB_SERVICE_PORT", "5432")
                .containsEntry("MY_DB_SERVICE_PORT_SQL", "5432")
                .containsEntry("MY_DB_PORT", "tcp://10.96.0.5:5432")
                .containsEntry("MY_DB_PORT_5432_TCP_ADDR", "10.96.0.5");
    }

    @Test
    void quotesAnnotationsLikeGoAndAddsThoseOfTheKubelet() {
        var pod = pod("Always", container("a"));
        pod.getMetadata()
                .setAnnotations(
                        Map.of("a", "x\r\n\033\"", "kubernetes.io/config.source", "forged"));
        pod.getMetadata().setUid("from-the-api");
        pod.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
        assertThat(
                        DownwardApiFields.value(
                                        pod,
                                        "metadata.annotations",
                                        new PodAddresses(List.of("192.168.0.1"), List.of()))
                                .lines())
                .containsExactly(
                        "a=\"x\\r\\n\\x1b\\\"\"",
                        "kubernetes.io/config.seen=\"2026-01-01T00:00:00.000000000Z\"",
                        "kubernetes.io/config.source=\"api\"");
    }

    @Test
    void aLimitOfZeroIsTheAllocatableAmountExceptForHugePages() {
        var pod =
                pod(
                        "Always",
                        with().withNewResources()
                                .addToLimits("cpu", new Quantity("0"))
                                .endResources()
                                .build());
        var container = PodContainer.mainContainers(pod).getFirst();
        var resolver =
                new ResourceFieldResolver(() ->
                        Map.of("cpu", new Quantity("2"), "hugepages-2Mi", new Quantity("4Mi")));
        assertThat(
                        resolver.value(
                                pod,
                                container,
                                new ResourceFieldSelector(null, null, "limits.cpu")))
                .isEqualTo("2");
        assertThat(
                        resolver.value(
                                pod,
                                container,
                                new ResourceFieldSelector(null, null, "limits.hugepages-2Mi")))
                .isEqualTo("0");
    }
}
