package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.util.concurrent.Executors;

/** Clients that configure themselves reach the test cluster, and never the developer's. */
class DefaultClientsTest {

    private static final String MASTER = "kubernetes.master";

    @KaptanTest
    static class SelfConfigured {

        /** Makes JUnit initialize this class before it calls any extension. */
        @RegisterExtension static final BeforeAllCallback EARLY = context -> {};

        static final KubernetesClient STATIC = new KubernetesClientBuilder().build();

        @Test
        void fabric8(Kaptan cluster, ClusterConnection connection) {
            try (var client = new KubernetesClientBuilder().build()) {
                assertThat(client.getNamespace()).isEqualTo(connection.namespace());
                client.resource(
                                new ConfigMapBuilder()
                                        .withNewMetadata()
                                        .withName("a")
                                        .endMetadata()
                                        .build())
                        .create();
            }
            assertThat(cluster.timeline())
                    .contains("application: create ConfigMap " + connection.namespace() + "/a");
            assertThat(STATIC.configMaps().inNamespace(connection.namespace()).withName("a").get())
                    .isNotNull();
        }

        @Test
        void official(ClusterConnection connection) throws ApiException {
            assertThat(new CoreV1Api().readNamespace(connection.namespace()).execute()).isNotNull();
        }

        @Test
        void twoClusters() {
            try (var other = Kaptan.start();
                    var parallel = DefaultClientConfig.attach(other)) {
                assertThatThrownBy(() -> STATIC.pods().list())
                        .hasMessageContainingAll(
                                "2 test clusters are running in parallel",
                                "@Isolated",
                                "maxParallelForks");
            }
        }
    }

    @KaptanTest
    static class NextClass {

        @Test
        void aClientOfAnEarlierClassIsRejected() {
            assertThatThrownBy(() -> SelfConfigured.STATIC.pods().list())
                    .hasMessageContaining("its test class has ended");
        }
    }

    private static void assertPasses(Class<?> tests, int count) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .build(),
                        summary);
        assertThat(summary.getSummary().getFailures())
                .extracting(each -> each.getException())
                .isEmpty();
        assertThat(summary.getSummary().getTestsSucceededCount()).isEqualTo(count);
    }

    @Test
    void theyAreRedirectedOnlyWhileTheirClassRuns() {
        System.setProperty(MASTER, "https://production.invalid");
        try {
            assertPasses(SelfConfigured.class, 3);
            assertPasses(NextClass.class, 1);
            assertThat(System.getProperty(MASTER)).isEqualTo("https://production.invalid");
            assertThat(System.getProperty("kubernetes.auth.tryKubeConfig")).isNull();
        } finally {
            System.clearProperty(MASTER);
            SelfConfigured.STATIC.close();
        }
    }

    @KaptanTest
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class BrokenConstructor {

        BrokenConstructor(Kaptan cluster) {
            throw new IllegalStateException("on purpose");
        }

        @Test
        void neverRuns() {}
    }

    @Test
    void aClassThatCannotBeInstantiatedReleasesItsCluster() {
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(BrokenConstructor.class))
                                .build());
        assertThat(System.getProperty(MASTER)).isNull();
    }

    @Test
    void theyStayRedirectedWhileAnotherThreadPreparesAClass() throws Exception {
        try (var cluster = Kaptan.start();
                var other = Executors.newSingleThreadExecutor()) {
            var first = DefaultClientConfig.attach(cluster);
            other.submit(DefaultClientConfig::prepare).get();
            first.close();
            try (var client = new KubernetesClientBuilder().build();
                    var second = other.submit(() -> DefaultClientConfig.attach(cluster)).get()) {
                assertThat(client.configMaps().list().getItems()).isEmpty();
            }
        }
        assertThat(System.getProperty(MASTER)).isNull();
    }
}
