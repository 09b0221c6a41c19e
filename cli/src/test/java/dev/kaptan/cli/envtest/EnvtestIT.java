package dev.kaptan.cli.envtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.standalone.install.Installation;
import dev.kaptan.standalone.platform.ExternalPrograms;

import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts the programs of {@code kaptan envtest} with fabric8's kube-api-test. */
class EnvtestIT {

    private static final Installation BUILT =
            new Installation(Path.of("target/kaptan").toAbsolutePath(), null);

    private static final String WEB =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: default}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            """;

    @TempDir private Path temporary;
    private Path root;
    private Path folder;
    private KubeAPIServer server;

    @BeforeEach
    void writeThePrograms() throws IOException {
        root = temporary.resolve("it's here");
        folder = new EnvtestAssets(BUILT, KubernetesRelease.DEFAULT).write(root);
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop();
        }
    }

    private KubernetesClient start(String... flags) {
        assumeThat(ExternalPrograms.isInstalled("kubectl")).as("kubectl is installed").isTrue();
        var config =
                KubeAPIServerConfigBuilder.anAPIServerConfig()
                        .withTestDir(root.toString())
                        .withOfflineMode(true)
                        .withWaitForEtcdHealthCheckOnStartup(true)
                        .withUpdateKubeConfig(false);
        Stream.of(flags).forEach(config::withApiServerFlag);
        server = new KubeAPIServer(config.build());
        server.start();
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(server.getKubeConfigYaml()))
                .build();
    }

    private static KubernetesClient withToken(KubernetesClient admin, String token) {
        return new KubernetesClientBuilder()
                .withConfig(
                        new ConfigBuilder(Config.empty())
                                .withMasterUrl(admin.getMasterUrl().toString())
                                .withTrustCerts(true)
                                .withOauthToken(token)
                                .build())
                .build();
    }

    @Test
    void byDefaultItIsAnApiServerWithoutControllers() {
        try (var admin = start("--feature-gates=Unknown=true")) {
            admin.resource(WEB).create();
            admin.resource(
                            "apiVersion: v1\n"
                                    + "kind: ServiceAccount\n"
                                    + "metadata: {name: robot, namespace: default}")
                    .create();
            var token =
                    admin.serviceAccounts()
                            .inNamespace("default")
                            .withName("robot")
                            .tokenRequest()
                            .getStatus()
                            .getToken();
            try (var robot = withToken(admin, token);
                    var anonymous = withToken(admin, null);
                    var forger = withToken(admin, token + "x")) {
                assertThatThrownBy(() -> robot.nodes().list())
                        .hasMessageContaining(
                                "\"system:serviceaccount:default:robot\" cannot list");
                assertThatThrownBy(() -> anonymous.nodes().list())
                        .hasMessageContaining("\"system:anonymous\" cannot list");
                assertThatThrownBy(() -> forger.nodes().list())
                        .hasMessageContaining("Unauthorized");
            }
            assertThat(
                            admin.services()
                                    .inNamespace("default")
                                    .withName("kubernetes")
                                    .get()
                                    .getSpec()
                                    .getClusterIP())
                    .isEqualTo("10.0.0.1");
            assertThat(admin.nodes().list().getItems()).isEmpty();
            assertThat(admin.apps().replicaSets().inAnyNamespace().list().getItems()).isEmpty();
        }
    }

    @Test
    void oneVariableAddsControllersAndPods() throws IOException {
        var script = folder.resolve("kube-apiserver");
        Files.writeString(
                script,
                Files.readString(script)
                        .replace("\nexec ", "\n" + EnvtestApiServer.CONTROLLERS + "=true exec "));
        try (var admin = start()) {
            admin.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: team}").create();
            var web = admin.resource(WEB.replace("default", "team"));
            web.create();
            web.waitUntilReady(1, TimeUnit.MINUTES);
            admin.namespaces().withName("team").withTimeout(1, TimeUnit.MINUTES).delete();
            assertThat(admin.pods().inAnyNamespace().list().getItems()).isEmpty();
        }
    }

    @Test
    void itReplacesOnlyItsOwnPrograms() throws IOException {
        assertThat(new EnvtestAssets(BUILT, KubernetesRelease.DEFAULT).write(root))
                .isEqualTo(folder);
        Files.writeString(folder.resolve("etcd"), "the real one");
        assertThatThrownBy(() -> new EnvtestAssets(BUILT, KubernetesRelease.DEFAULT).write(root))
                .hasMessageContaining("was not written by kaptan envtest");
        assertThat(folder.resolve("etcd")).hasContent("the real one");
    }

    @Test
    void anUnsupportedAuthorizationModeIsRejected() {
        assertThatThrownBy(() ->
                        ApiServerFlags.parse(
                                "--authorization-mode=Webhook",
                                "--service-account-issuer=a",
                                "--service-account-signing-key-file=b",
                                "--service-account-key-file=c"))
                .hasMessageContaining("supports only RBAC");
    }
}
