package dev.kaptan.agent.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.testing.UpstreamTable;
import dev.kaptan.agent.testing.UpstreamTable.UpstreamCase;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

class UpstreamEnvironmentTest {

    private record RowConfigSource(UpstreamCase upstreamCase) implements ConfigMapAndSecretSource {

        @SuppressWarnings("unchecked") // a list of objects
        private <T> Stream<T> list(String field, Class<T> type) {
            return ((List<Object>) upstreamCase.input().getOrDefault(field, List.of()))
                    .stream().map(json -> UpstreamTable.as(json, type));
        }

        @Override
        public ConfigMap configMap(String namespace, String name) {
            return list("configMaps", ConfigMap.class)
                    .filter(map -> map.getMetadata().getName().equals(name))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        @SuppressWarnings("unchecked") // strings by name
        public Secret secret(String namespace, String name) {
            var all = (Map<String, Map<String, String>>) upstreamCase.input().get("secrets");
            if (all == null || !all.containsKey(name)) {
                return null;
            }
            var secret = new SecretBuilder();
            all.get(name)
                    .forEach((key, text) ->
                            secret.addToData(
                                    key,
                                    Base64.getEncoder()
                                            .encodeToString(
                                                    text.getBytes(StandardCharsets.UTF_8))));
            return secret.build();
        }

        List<Service> services() {
            return list("services", Service.class)
                    .peek(service -> {
                        if (service.getMetadata().getNamespace() == null) {
                            service.getMetadata().setNamespace("ns");
                        }
                    })
                    .toList();
        }
    }

    static Stream<UpstreamCase> environments() {
        return UpstreamTable.rows("kubelet-env.json", Set.of());
    }

    @ParameterizedTest
    @MethodSource
    void environments(UpstreamCase upstreamCase) {
        var pod = upstreamCase.pod();
        pod.getSpec().setNodeName("n");
        var configSource = new RowConfigSource(upstreamCase);
        var environment =
                new EnvironmentResolver(
                        configSource,
                        new ResourceFieldResolver(Map::of),
                        (owner, selector) -> null);
        var services = ServiceEnvVars.of(pod, configSource.services());
        var container = PodContainer.mainContainers(pod).getFirst();
        var addresses = new PodAddresses(List.of("192.0.2.1"), List.of("10.0.0.5"));
        if (upstreamCase.expectedMap().get("error") instanceof String error) {
            // The table's fake API names resources in the plural; the kubelet does not.
            assertThatThrownBy(() -> environment.of(pod, container, services, addresses))
                    .hasMessage(error.replaceFirst("^(configmap|secret)s ", "$1 "));
            return;
        }
        var actual = environment.of(pod, container, services, addresses);
        // Pods have one address here; the table's Pods also have an IPv6 address.
        actual.computeIfPresent("IPS", (name, ip) -> ip + ",fd00::5");
        assertThat(upstreamCase.expectedMap()).containsEntry("env", actual);
    }
}
