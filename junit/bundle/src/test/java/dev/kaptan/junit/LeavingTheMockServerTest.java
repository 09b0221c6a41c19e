package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import java.util.ArrayList;
import java.util.Map;
import java.util.logging.Logger;

/** What docs/how-to/test-an-operator.md promises. The nested classes run only from here. */
class LeavingTheMockServerTest {

    private static final String MASTER = "kubernetes.master";

    @KaptanTest(nodes = 0)
    @EnabledIf("hasCluster")
    static class Fields {
        static KubernetesClient shared;

        private KubernetesClient client;

        @ClientName("operator")
        KubernetesClient operator;

        @Deprecated KubernetesClient ofAnotherExtension;
        Kaptan cluster;

        static boolean hasCluster() {
            try (var own = new KubernetesClientBuilder().build()) {
                assertThatThrownBy(() -> own.resource(namespace()).create())
                        .hasMessageContaining("no test cluster is running yet");
                return own.getKubernetesVersion() != null
                        && !own.nodes().list().getItems().isEmpty();
            }
        }

        @BeforeAll
        static void staticFieldsAreSetFirst() {
            assertThat(shared.getNamespace()).isEqualTo("default");
        }

        @Nested
        class Inner {
            @Test
            void seesTheFieldsOfItsOuterInstance(ClusterConnection connection) {
                operator.resource(namespace()).create();

                assertThat(client.getNamespace()).isEqualTo(connection.namespace());
                assertThat(client.nodes().list().getItems())
                        .as("not the guard's cluster")
                        .isEmpty();
                assertThat(cluster.timeline()).contains("operator: create Namespace shop");
                assertThat(ofAnotherExtension).isNull();
            }
        }
    }

    @Test
    void aGuardFindsAClusterAndFieldsAreInjected() {
        assertPasses(Fields.class, 1);
        assertThat(Fields.shared).isNull();
    }

    @Group("example.com")
    @Version("v1")
    public static class Broker extends CustomResource<Map<String, String>, Map<String, String>>
            implements Namespaced {}

    @Group("example.com")
    @Version("v2")
    @Kind("Broker")
    public static class BrokerV2 extends Broker {}

    @KaptanTest(perMethod = true, nodes = 0)
    @Manifests(crdsOf = {Broker.class, BrokerV2.class})
    static class PerMethod {
        static KubernetesClient client;

        final String masterAtConstruction = System.getProperty(MASTER);

        @RepeatedTest(2)
        void startsEmpty() {
            var broker = new Broker();
            broker.getMetadata().setName("main");
            broker.setStatus(Map.of("address", "main:9092"));
            client.resource(namespace()).create();
            client.resource(broker).inNamespace("shop").create();

            try (var own = new KubernetesClientBuilder().build()) {
                assertThat(
                                own.resources(BrokerV2.class)
                                        .inNamespace("shop")
                                        .withName("main")
                                        .get()
                                        .getStatus())
                        .containsEntry("address", "main:9092");
            }
            assertThat(masterAtConstruction)
                    .as("also between two clusters")
                    .startsWith("http://127.0.0.1");
        }
    }

    @Test
    void eachMethodCanHaveItsOwnClusterWithTheCrdsOfClasses() {
        assertPasses(PerMethod.class, 2);
    }

    @KaptanTest(perMethod = true)
    static class TooEarly {
        @BeforeAll
        static void setUp(KubernetesClient client) {}

        @Test
        void neverRuns() {}
    }

    @Test
    void aClusterPerMethodDoesNotExistBeforeAll() {
        assertThat(run(TooEarly.class).getFailures().getFirst().getException())
                .hasStackTraceContaining("TooEarly has a cluster per method");
    }

    @KaptanTest
    @EnabledIf("hasKubeconfig")
    static class Skipped {
        static boolean hasKubeconfig() {
            return false;
        }

        @Test
        void neverRuns() {}
    }

    @Test
    void aConditionThatSkipsAClassIsReported() {
        var warnings = new ArrayList<String>();
        var logger = Logger.getLogger("dev.kaptan.junit");
        logger.setFilter(warning -> !warnings.add(warning.getMessage()));
        try {
            assertPasses(Skipped.class, 0);
        } finally {
            logger.setFilter(null);
        }
        assertThat(warnings)
                .anyMatch(each ->
                        each.contains("$Skipped is skipped") && each.contains("hasKubeconfig"));
    }

    private static Namespace namespace() {
        return new NamespaceBuilder().withNewMetadata().withName("shop").endMetadata().build();
    }

    private static void assertPasses(Class<?> tests, int count) {
        var summary = run(tests);
        assertThat(summary.getFailures()).extracting(each -> each.getException()).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(count);
    }

    private static TestExecutionSummary run(Class<?> tests) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .build(),
                        summary);
        assertThat(System.getProperty(MASTER)).as("default clients are restored").isNull();
        return summary.getSummary();
    }
}
