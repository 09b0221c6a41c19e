package dev.kaptan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import javax.sql.DataSource;

/** The example project {@code spring-application} tests a PostgreSQL database that is up. */
@ExtendWith(OutputCaptureExtension.class)
class PersistentClusterTest {

    static final String WEB =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            """;

    @TempDir Path directory;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }

        /** The directory has precedence over it. */
        @Bean
        DataSource database() {
            return new DriverManagerDataSource("jdbc:down:");
        }
    }

    private ConfigurableApplicationContext run(int nodes) {
        return SpringApplication.run(
                Application.class,
                "--kaptan.cluster.directory=" + directory,
                "--kaptan.cluster.encryption-keys=" + "A".repeat(43),
                "--kaptan.cluster.swagger-ui=true",
                "--kaptan.cluster.nodes=" + nodes);
    }

    private static List<Pod> awaitTwoRunningPods(KaptanCluster cluster) {
        return Polling.await("two running Pods", Duration.ofMinutes(1))
                .until(
                        () -> cluster.client().pods().list().getItems(),
                        pods ->
                                pods.size() == 2
                                        && pods.stream()
                                                .allMatch(pod ->
                                                        pod.getStatus()
                                                                .getPhase()
                                                                .equals("Running")));
    }

    private static KubernetesClient client(Config config, String token) {
        return new KubernetesClientBuilder()
                .withConfig(
                        new ConfigBuilder(config)
                                .withClientCertData(null)
                                .withClientKeyData(null)
                                .withOauthToken(token)
                                .build())
                .build();
    }

    @Test
    void aClusterDoesNotStartEmptyOnceItsStoreIsGone() throws IOException {
        Files.writeString(directory.resolve("store-id"), "a-uid 9 kaptan.cluster.directory");

        assertThatThrownBy(() -> run(0))
                .hasStackTraceContaining("the store at kaptan.cluster.directory is empty");
    }

    @Test
    @Tag("integration")
    void objectsAndCredentialsSurviveARestart(CapturedOutput output) throws IOException {
        Config earlier;
        String token;
        List<Pod> pods;
        try (var context = run(2)) {
            var cluster = context.getBean(KaptanCluster.class);
            cluster.client().resource(WEB).create();
            pods = awaitTwoRunningPods(cluster);
            earlier = Config.fromKubeconfig(cluster.kubeconfig());
            token =
                    cluster.client()
                            .serviceAccounts()
                            .withName("default")
                            .tokenRequest()
                            .getStatus()
                            .getToken();

            var meters = context.getBean(MeterRegistry.class);
            assertThat(
                            meters.get("apiserver.request")
                                    .tags("verb", "POST", "resource", "deployments")
                                    .counter()
                                    .count())
                    .isOne();
            assertThat(meters.get("etcd_mvcc_txn").functionCounter().count()).isPositive();
            assertThat(
                            meters.find("workqueue.depth")
                                    .tag("component", "controller-manager")
                                    .meters())
                    .isNotEmpty();
            assertThat(cluster.client().raw("/metrics")).contains("apiserver_request_total");
            assertThat(meters.find("scheduler.pending.pods").meters()).isNotEmpty();
            cluster.stop("scheduler");
            assertThat(meters.find("scheduler.pending.pods").meters()).isEmpty();

            assertThatThrownBy(() -> run(2))
                    .hasStackTraceContaining("cannot keep the cluster in " + directory);
        }

        assertThat(directory.resolve("store-id")).isNotEmptyFile();
        try (var context = run(1)) {
            var cluster = context.getBean(KaptanCluster.class);
            earlier.setMasterUrl(Config.fromKubeconfig(cluster.kubeconfig()).getMasterUrl());
            try (var admin = new KubernetesClientBuilder().withConfig(earlier).build();
                    var account = client(earlier, token)) {
                assertThat(admin.nodes().list().getItems())
                        .extracting(node -> node.getMetadata().getName())
                        .containsExactly("node-1");
                assertThat(admin.pods().list().getItems())
                        .extracting(pod -> pod.getMetadata().getUid())
                        .containsAnyElementsOf(
                                pods.stream().map(pod -> pod.getMetadata().getUid()).toList());
                assertThat(account.raw("/api")).contains("APIVersions");
            }
            var code =
                    output.getOut()
                            .replaceAll(
                                    "(?s).*"
                                            + earlier.getMasterUrl()
                                            + "/?swagger-ui/#code=(\\S+).*",
                                    "$1");
            try (var browser = client(earlier, code)) {
                assertThat(browser.raw("/swagger-ui/")).contains("swagger-ui-bundle.js");
                var session =
                        browser.raw("/ui/session", "POST", "").replaceAll(".*:\"(.*)\".*", "$1");
                try (var signedIn = client(earlier, session)) {
                    assertThat(signedIn.apps().deployments().list().getItems()).hasSize(1);
                }
            }
        }
    }

    @Test
    void aDataSourceThatIsDownStopsTheStartWithOneLine(CapturedOutput output) {
        assertThatThrownBy(
                () -> SpringApplication.run(Application.class, "--kaptan.cluster.encrypt=false"));

        assertThat(output)
                .contains(
                        "cannot keep the cluster in the DataSource: No suitable driver found for"
                                + " jdbc:down:")
                .doesNotContain("\tat ");
    }
}
