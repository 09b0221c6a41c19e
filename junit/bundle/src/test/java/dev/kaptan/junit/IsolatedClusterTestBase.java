package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.fault.Fault;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import java.io.ByteArrayInputStream;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * The base of the classes that {@link ManyClassesTest} generates. Each defines a CRD with the same
 * name that accepts only its own class number. Some advance their clock or inject errors.
 */
@KaptanTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class IsolatedClusterTestBase {
    static final Queue<WeakReference<Kaptan>> CLUSTERS = new ConcurrentLinkedQueue<>();

    private static final String CRD =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: marks.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Mark, plural: marks}
              versions:
              - name: v1
                served: true
                storage: true
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      number: {type: integer, enum: [%1$d], default: %1$d}
            """;

    private final int number;

    protected IsolatedClusterTestBase(int number) {
        this.number = number;
    }

    @BeforeAll
    void define(Kaptan cluster) {
        CLUSTERS.add(new WeakReference<>(cluster));
        var definition = CRD.formatted(number).getBytes(StandardCharsets.UTF_8);
        var client = cluster.client(KubernetesClient.class);
        client.load(new ByteArrayInputStream(definition)).create();
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("marks.example.com")
                .waitUntilCondition(IsolatedClusterTestBase::served, 2, TimeUnit.MINUTES);
    }

    private static boolean served(
            io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition definition) {
        return definition.getStatus() != null
                && definition.getStatus().getConditions() != null
                && definition.getStatus().getConditions().stream()
                        .anyMatch(each ->
                                each.getType().equals("Established")
                                        && each.getStatus().equals("True"));
    }

    @Test
    void itsCrdHasItsOwnSchema(KubernetesClient client) {
        assertThat(client.resource(mark(Map.of())).create().getAdditionalProperties())
                .containsEntry("number", number);
        var foreign = client.resource(mark(Map.of("number", number + 1)));
        assertThatThrownBy(foreign::create)
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("Unsupported value: " + (number + 1));
    }

    private static GenericKubernetesResource mark(Map<String, Object> fields) {
        return new GenericKubernetesResourceBuilder()
                .withApiVersion("example.com/v1")
                .withKind("Mark")
                .withNewMetadata()
                .withGenerateName("mark-")
                .endMetadata()
                .withAdditionalProperties(fields)
                .build();
    }

    @Test
    @Manifests("web.yaml")
    void itRunsItsOwnPodsOnly(KubernetesClient client) {
        client.apps().deployments().withName("web").waitUntilReady(5, TimeUnit.MINUTES);
        assertThat(client.pods().inAnyNamespace().list().getItems())
                .hasSize(3)
                .extracting(Pod::getMetadata)
                .allMatch(each -> each.getNamespace().equals(client.getNamespace()));
    }

    /** Every third class advances its clock, by an amount that depends on its number. */
    @Test
    void itsClockIsIndependent(Kaptan cluster, KubernetesClient client) {
        int days = number % 3 == 0 ? number : 0;
        cluster.advance(Duration.ofDays(days));
        var created = client.resource(config()).create().getMetadata().getCreationTimestamp();
        var ahead = Duration.between(Instant.now(), Instant.parse(created));
        assertThat(ahead.plusHours(12).toDays()).isEqualTo(days);
    }

    @Test
    void injectedErrorsAffectOnlyItsCluster(Kaptan cluster, KubernetesClient client) {
        if (number % 2 == 0) {
            cluster.inject(Fault.error(409).verb("create"));
            assertThatThrownBy(() -> client.resource(config()).create())
                    .hasMessageContaining("error injected by the test");
        }
        client.resource(config()).create();
        assertThat(client.configMaps().list().getItems())
                .extracting(each -> each.getMetadata().getName())
                .containsExactly("number-" + number);
    }

    private ConfigMap config() {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("number-" + number)
                .endMetadata()
                .build();
    }
}
