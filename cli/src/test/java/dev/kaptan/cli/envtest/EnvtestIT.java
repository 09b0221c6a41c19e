package dev.kaptan.cli.envtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cli.it.LaunchedCluster;
import dev.kaptan.standalone.platform.ExternalPrograms;
import dev.kaptan.standalone.supervisor.install.Installation;

import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts the programs of {@code kaptan envtest} with fabric8's kube-api-test. */
class EnvtestIT {

    private static final Installation BUILT = new Installation(LaunchedCluster.DIST, null);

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

    /** envtest joins its host, which ends with a slash, and the path of a webhook's Service. */
    private static final String OPERATOR =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: widgets.example.com}
            spec:
              group: example.com
              names: {kind: Widget, plural: widgets}
              scope: Cluster
              conversion:
                strategy: Webhook
                webhook:
                  conversionReviewVersions: [v1]
                  clientConfig: {url: "https://127.0.0.1:$PORT//convert", caBundle: $CA}
              versions:
              - name: v1
                served: true
                storage: true
                schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}
              - name: v2
                served: true
                storage: false
                schema: {openAPIV3Schema: {type: object, properties: {replicas: {type: integer}}}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: {name: widgets}
            webhooks:
            - name: widgets.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              clientConfig: {url: "https://127.0.0.1:$PORT//mutate-widget", caBundle: $CA}
              rules:
              - {apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [widgets]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: operator, namespace: default}
            spec: {type: ExternalName, externalName: localhost}
            ---
            apiVersion: apiregistration.k8s.io/v1
            kind: APIService
            metadata: {name: v1.aggregated.example.com}
            spec:
              group: aggregated.example.com
              version: v1
              groupPriorityMinimum: 100
              versionPriority: 100
              caBundle: $CA
              service: {name: operator, namespace: default, port: $PORT}
            """;

    @TempDir private Path temporary;
    private Path root;
    private Path folder;
    private KubeAPIServer server;

    @BeforeEach
    void writeThePrograms() throws Exception {
        root = temporary.resolve("it's here");
        folder = Path.of(run(BUILT.script(), "envtest", "use", "1.34.x", "--directory", root));
    }

    /** Returns the output, and that of standard error. */
    private static String run(Object... command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(Stream.of(command).map(Object::toString).toList());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var process = builder.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output.strip();
    }

    /** kube-api-test cannot pass a variable to the programs. */
    private void selectControllers(String selection) throws IOException {
        var script = folder.resolve("kube-apiserver");
        var variable = EnvtestApiServer.CONTROLLERS + "=" + selection;
        Files.writeString(
                script, Files.readString(script).replace("\nexec ", "\n" + variable + " exec "));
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
        try (var admin = start()) {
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
    void itCallsWebhooksAtEnvtestsUrlsAndExtensionServers() throws IOException {
        try (var operator = new FakeOperator();
                var admin = start(operator.frontProxyFlags(temporary))) {
            admin.resourceList(operator.expand(OPERATOR)).create();
            admin.apiServices()
                    .withName("v1.aggregated.example.com")
                    .waitUntilCondition(
                            api ->
                                    api.getStatus().getConditions().stream()
                                            .anyMatch(each -> each.getStatus().equals("True")),
                            1,
                            TimeUnit.MINUTES);
            admin.raw(
                    "/apis/example.com/v1/widgets",
                    "POST",
                    "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"a\"}}");

            assertThat(admin.raw("/apis/example.com/v2/widgets/a")).contains("\"replicas\":3");
            assertThat(admin.raw("/apis/aggregated.example.com/v1/callers"))
                    .startsWith("CN=front-proxy for [system:masters");
            var published =
                    admin.configMaps()
                            .inNamespace("kube-system")
                            .withName("extension-apiserver-authentication")
                            .get();
            assertThat(published.getData())
                    .containsEntry("requestheader-allowed-names", "[\"front-proxy\"]");
        }
    }

    @Test
    void itHonoursFeatureGatesRuntimeConfigAndAuditFlags() throws IOException {
        var policy =
                Files.writeString(
                        temporary.resolve("policy.yaml"),
                        """
                        apiVersion: audit.k8s.io/v1
                        kind: Policy
                        rules: [{level: Metadata, verbs: [create]}]
                        """);
        var log = temporary.resolve("audit.log");
        try (var admin =
                start(
                        "--feature-gates=HostnameOverride=true",
                        "--runtime-config=batch/v1=false,resource.k8s.io/v1beta2=true",
                        "--audit-policy-file=" + policy,
                        "--audit-log-path=" + log)) {
            admin.resource(WEB.replace("{containers", "{hostnameOverride: kept, containers"))
                    .create();

            assertThat(admin.raw("/version")).contains("v1.34.");
            assertThat(admin.raw("/apis/apps/v1/deployments"))
                    .contains("\"hostnameOverride\":\"kept\"");
            assertThat(admin.raw("/apis")).contains("apps/v1").doesNotContain("batch/v1");
            assertThat(admin.raw("/apis/batch/v1/jobs")).isNull();
            assertThat(admin.raw("/apis/resource.k8s.io/v1beta2/deviceclasses"))
                    .contains("DeviceClassList");
            assertThat(log).content().contains("/apis/apps/v1/namespaces/default/deployments");
        }
    }

    @Test
    void theReasonOfAFailedStartReachesAParentThatDiscardsStandardError() throws Exception {
        var flags =
                " --service-account-issuer=a --service-account-signing-key-file=b"
                        + " --service-account-key-file=c --token-auth-file=d";
        var reason = "these flags are not supported: --token-auth-file=d";
        var parent = "(exec \"$0\"" + flags + " >/dev/null 2>&1); echo $?";

        assertThat(run("sh", "-c", parent, folder.resolve("kube-apiserver")))
                .endsWith(reason + "\n1");
        assertThat(folder.resolve("start-error.txt")).content().contains(reason);
    }

    @Test
    void itsSetupEnvtestIsUpToDateForMakeAndLeavesTheProjectsFolderAlone() throws Exception {
        var bin = Files.createDirectory(temporary.resolve("bin"));
        var program = folder.resolve("setup-envtest");

        var chosen =
                Path.of(run(program, "use", "--use-env", "1.35.0", "--bin-dir", bin, "-p", "path"));

        assertThat(run(chosen.resolve("kube-apiserver"), "--version")).contains("v1.35.");
        assertThat(bin).isEmptyDirectory();
        assertThat(Files.getLastModifiedTime(program))
                .isGreaterThan(Files.getLastModifiedTime(bin));
    }

    @Test
    void theDefaultControllersOnlyCleanUp() throws IOException {
        selectControllers("true");
        try (var admin = start()) {
            admin.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: team}").create();
            admin.resource(WEB).create();
            var owner = admin.resource(WEB.replace("default", "team")).create();
            var owned =
                    admin.resource(
                            new ConfigMapBuilder()
                                    .withNewMetadata()
                                    .withName("owned")
                                    .withNamespace("team")
                                    .addNewOwnerReference()
                                    .withApiVersion("apps/v1")
                                    .withKind("Deployment")
                                    .withName("web")
                                    .withUid(owner.getMetadata().getUid())
                                    .endOwnerReference()
                                    .endMetadata()
                                    .build());
            owned.create();
            admin.resource(owner).delete();
            owned.waitUntilCondition(Objects::isNull, 1, TimeUnit.MINUTES);
            admin.namespaces().withName("team").withTimeout(1, TimeUnit.MINUTES).delete();

            assertThat(admin.apps().replicaSets().inAnyNamespace().list().getItems()).isEmpty();
        }
    }

    @Test
    void allAddsEveryControllerAndPods() throws IOException {
        selectControllers("all");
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
        assertThat(new EnvtestAssets(BUILT, KubernetesRelease.V1_34).write(root)).isEqualTo(folder);
        Files.writeString(folder.resolve("etcd"), "the real one");
        assertThatThrownBy(() -> new EnvtestAssets(BUILT, KubernetesRelease.V1_34).write(root))
                .hasMessageContaining("was not written by kaptan envtest");
        assertThat(folder.resolve("etcd")).hasContent("the real one");
    }
}
