package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

class KaptanExtensionTest {

    /** Launched explicitly by this test. Its name excludes it from the build's test discovery. */
    @KaptanTest(nodes = 0)
    static class Examples {
        static final List<String> NAMESPACES = new ArrayList<>();
        static Kaptan kaptan;

        @Test
        @Manifests("web.yaml")
        void fails(KubernetesClient client) {
            client.pods()
                    .informOnCondition(pods ->
                            pods.size() == 3 && pods.stream().allMatch(Examples::isUnschedulable))
                    .orTimeout(60, TimeUnit.SECONDS)
                    .join();
            client.apps()
                    .deployments()
                    .withName("web")
                    .waitUntilCondition(
                            web -> !web.getStatus().getConditions().isEmpty(),
                            60,
                            TimeUnit.SECONDS);
            client.v1()
                    .events()
                    .informOnCondition(events ->
                            events.stream()
                                    .anyMatch(each -> each.getReason().equals("FailedScheduling")))
                    .orTimeout(60, TimeUnit.SECONDS)
                    .join();
            throw new AssertionError("on purpose");
        }

        private static boolean isUnschedulable(Pod pod) {
            return pod.getStatus().getConditions().stream()
                    .anyMatch(each -> "Unschedulable".equals(each.getReason()));
        }

        @Test
        void leavesAWatchOpen(Kaptan cluster, KubernetesClient client) {
            kaptan = cluster;
            NAMESPACES.add(client.getNamespace());
            client.resource(config()).create();
            client.configMaps()
                    .watch(
                            new Watcher<>() {
                                @Override
                                public void eventReceived(
                                        Action action,
                                        io.fabric8.kubernetes.api.model.ConfigMap object) {}

                                @Override
                                public void onClose(WatcherException cause) {}
                            });
        }

        @Nested
        class NestedTests {
            @Test
            void sharesTheClusterButNotTheNamespace(Kaptan cluster, KubernetesClient client) {
                assertThat(cluster.client(KubernetesClient.class).nodes().list().getItems())
                        .isEmpty();
                client.resource(config()).create();
                NAMESPACES.add(client.getNamespace());
            }
        }

        @Test
        void receivesTheOfficialClient(ApiClient client, ClusterConnection connection)
                throws ApiException {
            assertThat(client.getReadTimeout()).isZero();
            var namespaces = new CoreV1Api(client).listNamespace().execute().getItems();
            assertThat(namespaces)
                    .extracting(each -> each.getMetadata().getName())
                    .contains(connection.namespace());
        }

        private static io.fabric8.kubernetes.api.model.ConfigMap config() {
            return new ConfigMapBuilder().withNewMetadata().withName("same").endMetadata().build();
        }
    }

    private static final class FailureCollector implements TestExecutionListener {
        final List<Throwable> seen = new ArrayList<>();

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            result.getThrowable().ifPresent(seen::add);
        }
    }

    @Test
    void eachTestHasItsOwnNamespaceAndAFailureShowsItsState() {
        var failures = new FailureCollector();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Examples.class))
                                .build(),
                        failures);

        assertThat(failures.seen)
                .singleElement()
                .satisfies(failure -> {
                    assertThat(failure).hasMessage("on purpose");
                    assertThat(failure.getSuppressed())
                            .singleElement()
                            .extracting(Throwable::getMessage)
                            .asString()
                            .contains("namespace fails-", "Deployment web", "Available=False")
                            .containsPattern(
                                    "Pod web-\\S+, Pending, PodScheduled=False \\(Unschedulable: ")
                            .containsPattern("Warning FailedScheduling Pod web-")
                            .containsPattern(
                                    "(?s)kaptan: create Deployment"
                                            + " fails-\\d+/web.*deployment-controller: create"
                                            + " ReplicaSet")
                            .contains("target/kaptan/KaptanExtensionTest.Examples.fails.html");
                });
        assertThat(Path.of("target/kaptan/KaptanExtensionTest.Examples.fails.html"))
                .content()
                .contains("+ spec.replicas: 3", "<b>replicaset-controller</b>");
        assertThat(Examples.NAMESPACES).hasSize(2).doesNotHaveDuplicates();
        // The threads have been asked to stop, which can take a while on a busy host.
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(each -> each.getName().startsWith("kaptan-timers"))
                .allSatisfy(each -> {
                    TimeUnit.MINUTES.timedJoin(each, 1);
                    assertThat(each.isAlive()).isFalse();
                });
    }
}
