package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Tests custom resources with unmodified kubectl, Helm and a Java operator. */
@Tag("integration")
class CustomResourceClientsTest {

    private static final Path CHART = Path.of("src/test/resources/custom/chart").toAbsolutePath();
    private static final Path CRD = CHART.resolve("crds/crontabs.yaml");
    private static final String NAME = "crontabs.stable.example.com";
    private static final String TAB =
            """
            apiVersion: stable.example.com/v1
            kind: CronTab
            metadata: {name: my}
            spec: {cronSpec: "* * * * */5", replicas: %d}
            """;

    @TempDir private Path folder;
    private TestGateway gateway;

    @BeforeEach
    void start() throws IOException {
        gateway = TestGateway.start(folder, ApiServer::start);
        Files.writeString(
                folder.resolve("kubeconfig"),
                """
                apiVersion: v1
                kind: Config
                clusters: [{name: k, cluster: {server: "%s", certificate-authority-data: %s}}]
                users: [{name: u, user: {token: root-token}}]
                contexts: [{name: c, context: {cluster: k, user: u}}]
                current-context: c
                """
                        .formatted(
                                gateway.uri(""),
                                Base64.getEncoder()
                                        .encodeToString(
                                                Files.readAllBytes(gateway.pki.authorityFile()))));
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    /** Returns the exit code followed by the program's output. */
    private String run(String input, String... command) throws Exception {
        var output = folder.resolve("output");
        var builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .redirectInput(Files.writeString(folder.resolve("input"), input).toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "KUBECONFIG", folder.resolve("kubeconfig").toString(),
                                "HOME", folder.toString()));
        var process = builder.start();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(String.join(" ", command)).isTrue();
        return process.exitValue() + " " + Files.readString(output);
    }

    private String kubectl(String... args) throws Exception {
        return kubectlWithInput("", args);
    }

    private String kubectlWithInput(String input, String... args) throws Exception {
        var command = new ArrayList<>(List.of("kubectl"));
        command.addAll(List.of(args));
        return run(input, command.toArray(String[]::new));
    }

    /**
     * Returns the Helm from {@code tools/install-test-tools} if it is installed, otherwise the one
     * on the PATH.
     */
    private static String helm() {
        var folder = ExternalCommand.TOOLS;
        var installed = Path.of(folder, "helm");
        return Files.isExecutable(installed) ? installed.toString() : "helm";
    }

    private void requireInstalled(String... command) {
        boolean installed;
        try {
            installed = run("", command).startsWith("0 ");
        } catch (Exception missing) {
            installed = false;
        }
        assumeTrue(installed, command[0] + " is not installed");
    }

    @Test
    void kubectlCreatesUsesUpdatesAndDeletesACrd() throws Exception {
        requireInstalled("kubectl", "version", "--client");
        assertThat(kubectl("create", "-f", CRD.toString())).startsWith("0 ");
        assertThat(kubectl("wait", "--for=condition=established", "crd/" + NAME)).startsWith("0 ");
        assertThat(kubectlWithInput(TAB.formatted(3), "apply", "-f", "-")).contains("created");
        assertThat(kubectlWithInput(TAB.formatted(4), "apply", "-f", "-")).contains("configured");
        assertThat(kubectlWithInput(TAB.formatted(11), "apply", "-f", "-"))
                .contains("too many replicas");
        assertThat(kubectlWithInput(TAB.formatted(5), "apply", "--server-side", "-f", "-"))
                .contains("serverside-applied");
        assertThat(kubectl("get", "ct").lines().map(String::strip))
                .containsExactly("0 NAME   SPEC          REPLICAS", "my     * * * * */5   5");
        assertThat(kubectl("explain", "ct.spec.cronSpec")).contains("When it runs.");
        assertThat(kubectl("scale", "ct", "my", "--replicas=2")).contains("scaled");
        var changed = Files.readString(CRD).replace("name: Spec,", "name: Schedule,");
        assertThat(kubectlWithInput(changed, "apply", "-f", "-")).contains("configured");
        awaitOutput("SCHEDULE", "get", "all");
        assertThat(kubectl("get", "all")).contains("crontab.stable.example.com/my");
        assertThat(kubectl("delete", "crd", NAME)).contains("deleted");
        awaitOutput("NotFound", "get", "--raw", "/apis/stable.example.com/v1");
    }

    /** An updated CRD takes effect shortly after it is written. */
    private void awaitOutput(String text, String... args) throws Exception {
        Polling.await("the output").untilAsserted(() -> assertThat(kubectl(args)).contains(text));
    }

    @Test
    void helmInstallsAChartWithCrds() throws Exception {
        requireInstalled(helm(), "version");
        assertThat(run("", helm(), "install", "tabs", CHART.toString(), "--wait"))
                .contains("STATUS: deployed");
        assertThat(run("", helm(), "upgrade", "tabs", CHART.toString(), "--set", "spec=@daily"))
                .contains("REVISION: 2");
        assertThat(run("", helm(), "uninstall", "tabs")).contains("uninstalled");
    }

    @Test
    void anOperatorWatchesItsKindAndReportsStatus() throws Exception {
        var config = Config.fromKubeconfig(Files.readString(folder.resolve("kubeconfig")));
        var context =
                new ResourceDefinitionContext.Builder()
                        .withGroup("stable.example.com")
                        .withVersion("v1")
                        .withKind("CronTab")
                        .withPlural("crontabs")
                        .withNamespaced(true)
                        .build();
        var seen = new LinkedBlockingQueue<String>();
        try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
            try (var yaml = Files.newInputStream(CRD)) {
                client.resource(
                                client.getKubernetesSerialization()
                                        .unmarshal(yaml, CustomResourceDefinition.class))
                        .serverSideApply();
            }
            client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName(NAME)
                    .waitUntilCondition(
                            each ->
                                    each != null
                                            && each.getStatus().getConditions().stream()
                                                    .anyMatch(condition ->
                                                            condition
                                                                            .getType()
                                                                            .equals("Established")
                                                                    && condition
                                                                            .getStatus()
                                                                            .equals("True")),
                            30,
                            TimeUnit.SECONDS);
            var tabs = client.genericKubernetesResources(context).inNamespace("default");
            try (var informer = tabs.inform(new EventRecorder(seen))) {
                client.load(
                                new java.io.ByteArrayInputStream(
                                        TAB.formatted(3)
                                                .getBytes(java.nio.charset.StandardCharsets.UTF_8)))
                        .inNamespace("default")
                        .create();
                assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("added my null");
                var tab = tabs.withName("my").require();
                tab.setAdditionalProperty("status", Map.of("replicas", 3));
                tabs.resource(tab).updateStatus();
                assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("updated my {replicas=3}");
                assertThat(informer.isWatching()).isTrue();
                tabs.withName("my").delete();
                assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo("deleted my {replicas=3}");
            }
        }
    }

    private record EventRecorder(LinkedBlockingQueue<String> seen)
            implements ResourceEventHandler<GenericKubernetesResource> {

        private void add(String what, GenericKubernetesResource tab) {
            seen.add(what + " " + tab.getMetadata().getName() + " " + tab.get("status"));
        }

        @Override
        public void onAdd(GenericKubernetesResource tab) {
            add("added", tab);
        }

        @Override
        public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource after) {
            add("updated", after);
        }

        @Override
        public void onDelete(GenericKubernetesResource tab, boolean unknown) {
            add("deleted", tab);
        }
    }
}
