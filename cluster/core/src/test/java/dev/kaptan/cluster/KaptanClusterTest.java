package dev.kaptan.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.fault.Fault;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.testing.PartitioningProxy;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

class KaptanClusterTest {

    private static final String WEB =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, labels: {%s}}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            """;

    static final class RequireOwnerLabel implements ValidatingAdmissionPlugin {
        @Override
        public void validate(AdmissionRequest request) {
            if (request.operation() == AdmissionRequest.Operation.CREATE
                    && request.isFor("apps", "deployments")
                    && request.requireObject().at("/metadata/labels/owner").isMissingNode()) {
                throw request.forbidden("the label owner is required");
            }
        }
    }

    static final class PreferSecondNode implements ScorePlugin {
        @Override
        public long[] score(PodInfo pod, List<? extends NodeInfo> nodes, Snapshot snapshot) {
            return nodes.stream()
                    .mapToLong(node -> node.name().equals("node-2") ? MAX_SCORE : 0)
                    .toArray();
        }

        @Override
        public int weight() {
            return 10;
        }
    }

    private static void createWeb(KaptanCluster cluster) {
        cluster.client().resource(WEB.formatted("owner: ada")).create();
    }

    private static List<Pod> awaitPods(KaptanCluster cluster, String phase) {
        return Polling.await("three Pods that are " + phase, Duration.ofMinutes(1))
                .until(
                        () -> cluster.client().pods().list().getItems(),
                        pods ->
                                pods.stream()
                                                .filter(pod ->
                                                        phase.equals(pod.getStatus().getPhase()))
                                                .count()
                                        == 3);
    }

    @Test
    void theBuildersPluginsAdmitAndPlaceADeployment() {
        try (var cluster =
                KaptanCluster.builder()
                        .inMemory()
                        .nodes(3)
                        .admission(new RequireOwnerLabel())
                        .schedulerPlugin(new PreferSecondNode())
                        .start()) {
            assertThatThrownBy(() -> cluster.client().resource(WEB.formatted("")).create())
                    .hasMessageContaining("the label owner is required");
            // A score counts only among the nodes that the scheduler knows to be ready.
            Polling.await("ready nodes").until(cluster::busy, List::isEmpty);
            createWeb(cluster);

            assertThat(awaitPods(cluster, "Running"))
                    .extracting(pod -> pod.getSpec().getNodeName())
                    .containsOnly("node-2");
            assertThat(cluster.unready()).isEmpty();
        }
    }

    @Test
    void aLambdaAdmitsByTheLabelsOfTheNamespace() {
        try (var cluster =
                KaptanCluster.builder()
                        .enableOnly()
                        .mutatingAdmission(request -> {
                            if (request.isFor("apps", "deployments")) {
                                var others =
                                        request.lister("apps", "v1", "deployments")
                                                .inNamespace(request.namespace());
                                request.requireObject()
                                        .withObject("/metadata/labels")
                                        .put("earlier", "" + others.size());
                            }
                        })
                        .admission(request -> {
                            if (request.isFor("", "secrets")) {
                                request.lister("", "v1", "namespace");
                            } else if (request.isFor("apps", "deployments")
                                    && request.lister("", "v1", "namespaces")
                                            .get(request.namespace())
                                            .at("/metadata/labels/frozen")
                                            .asString("")
                                            .equals("true")) {
                                throw request.forbidden("the namespace is frozen");
                            }
                        })
                        .start()) {
            var client = cluster.client();
            var namespace = client.namespaces().withName("default");
            var label = "{\"metadata\":{\"labels\":{\"frozen\":\"%s\"}}}";
            for (int round = 0; round < 10; round++) { // no read may lag behind a write
                var web =
                        client.resource(
                                WEB.formatted("")
                                        .replace(
                                                "{name: web, labels",
                                                "{name: web" + round + ", labels"));
                namespace.patch(label.formatted(true));
                assertThatThrownBy(web::create).hasMessageContaining("the namespace is frozen");
                namespace.patch(label.formatted(false));
                assertThat(web.create().getMetadata().getLabels())
                        .containsEntry("earlier", "" + round);
            }
            assertThatThrownBy(() ->
                            client.resource("apiVersion: v1\nkind: Secret\nmetadata: {name: a}")
                                    .create())
                    .hasMessageContaining("stores no resource \"namespace\"");
        }
    }

    @Test
    void faultsAffectTheNamedClientAndNoComponent() throws IOException {
        try (var cluster = KaptanCluster.builder().nodes(1).start();
                var remote =
                        new KubernetesClientBuilder()
                                .withConfig(Config.fromKubeconfig(cluster.kubeconfig()))
                                .build()) {
            var operator = cluster.client("operator");
            var conflict = cluster.inject(Fault.error(409).client("operator").verb("create"));
            cluster.inject(Fault.error(403).resource("replicasets").always());

            assertThatThrownBy(() -> operator.resource(WEB.formatted("")).create())
                    .hasMessageContaining("error injected");
            assertThatThrownBy(() -> remote.apps().replicaSets().list())
                    .hasMessageContaining("error injected");
            createWeb(cluster);
            awaitPods(cluster, "Running");
            assertThat(conflict.hits()).isOne();

            // The expiry is injected while the request for the watch is on its way.
            var slow =
                    cluster.inject(
                            Fault.delay(Duration.ofMillis(300)).verb("watch").client("operator"));
            var ended = new CompletableFuture<WatcherException>();
            operator.pods()
                    .watch(
                            new Watcher<Pod>() {
                                @Override
                                public void eventReceived(Action action, Pod pod) {}

                                @Override
                                public void onClose(WatcherException cause) {
                                    ended.complete(cause);
                                }
                            });
            Polling.await("the request for the watch")
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> slow.hits() == 1);
            cluster.inject(Fault.watchExpiry().client("operator"));
            assertThat(ended.orTimeout(1, TimeUnit.MINUTES).join().isHttpGone()).isTrue();
        }
    }

    @Test
    void aClockThatStandsStillMovesOnlyWhenItIsAdvanced() {
        var start = Instant.parse("2001-02-03T04:05:06Z");
        try (var cluster =
                KaptanCluster.builder()
                        .nodes(1)
                        .clock(Clock.fixed(start, ZoneOffset.UTC))
                        .start()) {
            cluster.client()
                    .resource(
                            """
                            apiVersion: batch/v1
                            kind: CronJob
                            metadata: {name: nightly}
                            spec:
                              schedule: 0 0 * * *
                              timeZone: Etc/UTC
                              jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
                            """)
                    .create();

            cluster.advance(Duration.ofDays(1));

            var jobs =
                    Polling.await("a Job", Duration.ofMinutes(1))
                            .until(
                                    () -> cluster.client().batch().v1().jobs().list().getItems(),
                                    all -> !all.isEmpty());
            assertThat(jobs.getFirst().getMetadata().getCreationTimestamp())
                    .isEqualTo("2001-02-04T04:05:06Z");
            assertThat(cluster.clock().instant()).isEqualTo("2001-02-04T04:05:06Z");
        }
    }

    @Test
    void aComponentOrAPluginIsSwitchedByName() {
        var builder =
                KaptanCluster.builder()
                        .nodes(1)
                        .admission(new RequireOwnerLabel())
                        .disable("RequireOwnerLabel", "job-controller");
        try (var cluster = builder.start()) {
            cluster.stop("scheduler", "kubelet");
            cluster.client().resource(WEB.formatted("")).create();
            cluster.client()
                    .resource(
                            """
                            apiVersion: batch/v1
                            kind: Job
                            metadata: {name: once}
                            spec: {template: {spec: {restartPolicy: Never, containers: [{name: once, image: busybox}]}}}
                            """)
                    .create();
            assertThat(awaitPods(cluster, "Pending"))
                    .allMatch(pod -> pod.getSpec().getNodeName() == null);
            assertThat(cluster.unready()).containsExactly("scheduler", "kubelet");

            cluster.start();

            assertThat(awaitPods(cluster, "Running")).as("none of the Job").hasSize(3);
        }
    }

    @Test
    void theApiServerKeepsItsObjectsAcrossARestart() {
        try (var cluster =
                KaptanCluster.builder().nodes(1).enableOnly("controller-manager").start()) {
            assertThat(cluster.components()).doesNotContain("scheduler");
            createWeb(cluster);

            cluster.stop(KaptanCluster.API_SERVER);
            assertThatThrownBy(() -> cluster.client().pods().list())
                    .hasMessageContaining("the API server is not running");
            cluster.start();

            awaitPods(cluster, "Pending");
        }
    }

    @Test
    void otherProcessesAuthenticateOverHttps() throws IOException {
        TokenAuthenticator tokens =
                (token, audiences) ->
                        token.equals("open-sesame")
                                ? new TokenAuthenticator.Identity(User.of("ali"))
                                : null;
        Authorizer readers =
                (user, request) ->
                        user.name().equals("ali") && request.verb().equals("list")
                                ? new Authorizer.Decision.Allowed("")
                                : Authorizer.Decision.NO_OPINION;
        try (var cluster =
                KaptanCluster.builder()
                        .enableOnly()
                        .authenticator(tokens)
                        .authorizer(readers)
                        .start()) {
            var config = Config.fromKubeconfig(cluster.kubeconfig());
            assertThat(config.getNamespace()).isEqualTo("default");
            var withoutCertificate =
                    new ConfigBuilder(config)
                            .withClientCertData(null)
                            .withClientKeyData(null)
                            .withRequestRetryBackoffLimit(0);
            try (var admin = new KubernetesClientBuilder().withConfig(config).build();
                    var anonymous =
                            new KubernetesClientBuilder()
                                    .withConfig(withoutCertificate.build())
                                    .build();
                    var ali =
                            new KubernetesClientBuilder()
                                    .withConfig(
                                            withoutCertificate
                                                    .withOauthToken("open-sesame")
                                                    .build())
                                    .build()) {
                admin.resource(WEB.formatted("")).inNamespace("default").create();

                assertThat(ali.apps().deployments().inNamespace("default").list().getItems())
                        .hasSize(1);
                assertThatThrownBy(() ->
                                ali.apps()
                                        .deployments()
                                        .inNamespace("default")
                                        .withName("web")
                                        .delete())
                        .hasMessageContaining("User \"ali\" cannot delete");
                assertThatThrownBy(() -> anonymous.secrets().list())
                        .hasMessageContaining("system:anonymous");
            }
        }
    }

    @Test
    void aClusterForCustomResourcesServesNoWorkloads() {
        try (var cluster = KaptanCluster.builder().customResourcesOnly().start()) {
            var client = cluster.client();
            assertThat(client.getApiGroups().getGroups())
                    .extracting(APIGroup::getName)
                    .contains("apiextensions.k8s.io")
                    .doesNotContain("apps", "batch");
            assertThat(client.getApiResources("v1").getResources())
                    .extracting(APIResource::getName)
                    .contains("secrets")
                    .doesNotContain("pods", "nodes", "pods/log");
            assertThatThrownBy(() -> createWeb(cluster))
                    .isInstanceOfSatisfying(
                            KubernetesClientException.class,
                            failure -> assertThat(failure.getCode()).isEqualTo(404));
            assertThat(client.raw("/openapi/v3")).doesNotContain("apps/v1");

            var team =
                    client.resource(
                            "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\":"
                                    + " {\"name\": \"team\"}}");
            team.create();
            team.delete();

            Polling.await("the namespace controller", Duration.ofMinutes(1))
                    .until(() -> team.get() == null);
        }
    }

    @Test
    void aMistakeStopsTheStartWithOneLine() throws IOException {
        assertThatThrownBy(() -> KaptanCluster.builder().disable("shceduler").start())
                .hasMessageStartingWith(
                        "there is no component 'shceduler'; the components are controller-manager,"
                                + " scheduler, kubelet, ");
        assertThatThrownBy(() ->
                        KaptanCluster.builder()
                                .admission(new RequireOwnerLabel())
                                .admission(new RequireOwnerLabel())
                                .start())
                .hasMessageStartingWith("two plugins are named RequireOwnerLabel");
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() ->
                            KaptanCluster.builder().nodes(1).port(taken.getLocalPort()).start())
                    .isInstanceOf(StartupException.class)
                    .hasMessage("api-gateway did not start: Address already in use");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWatchDeliversNonAsciiTextOfManyChunks(boolean inProcess, @TempDir Path directory)
            throws IOException {
        var text = "größer € 😀".repeat(20_000);
        try (var cluster = KaptanCluster.builder().enableOnly().start();
                var remote =
                        KubernetesClientFactory.open(
                                new Credentials.Kubeconfig(
                                        Files.writeString(
                                                directory.resolve("kubeconfig"),
                                                cluster.kubeconfig())),
                                "test")) {
            var maps = (inProcess ? cluster.client() : remote).configMaps().inNamespace("default");
            var seen =
                    maps.informOnCondition(all -> all.size() == 2).orTimeout(1, TimeUnit.MINUTES);
            for (var name : List.of("first", "second")) {
                maps.resource(
                                new ConfigMapBuilder()
                                        .withNewMetadata()
                                        .withName(name)
                                        .endMetadata()
                                        .addToData("text", text)
                                        .build())
                        .create();
            }

            assertThat(seen.join()).allMatch(each -> each.getData().get("text").equals(text));
        }
    }

    @Test
    void theAdministratorOfOneClusterIsUnknownToAnother() throws IOException {
        try (var one = KaptanCluster.builder().enableOnly().start();
                var other = KaptanCluster.builder().enableOnly().start()) {
            var foreign =
                    new ConfigBuilder(Config.fromKubeconfig(other.kubeconfig()))
                            .withClientCertData(
                                    Config.fromKubeconfig(one.kubeconfig()).getClientCertData())
                            .withRequestRetryBackoffLimit(0);
            try (var client = new KubernetesClientBuilder().withConfig(foreign.build()).build()) {
                assertThatThrownBy(() -> client.namespaces().list())
                        .hasMessageContaining("Unauthorized");
            }
        }
    }

    /** The cluster's own port stands in for a webhook that speaks HTTP/2 (ADR 82). */
    @Test
    @Tag("integration")
    void aWebhookCallReplacesAnHttp2ConnectionThatWentSilent() throws IOException {
        try (var cluster = KaptanCluster.builder().enableOnly().start();
                var webhooks = new WebhookClient()) {
            var config = Config.fromKubeconfig(cluster.kubeconfig());
            var loopback = InetAddress.getLoopbackAddress();
            var server =
                    new InetSocketAddress(loopback, URI.create(config.getMasterUrl()).getPort());
            try (var proxy = new PartitioningProxy(new InetSocketAddress(loopback, 0), server)) {
                var url = "https://127.0.0.1:" + proxy.port() + "/validate";
                var authority =
                        new String(Base64.getDecoder().decode(config.getCaCertData()), UTF_8);
                var endpoint =
                        new WebhookCaller.WebhookEndpoint(
                                URI.create(url), "localhost", authority, url);
                Function<Duration, String> call =
                        timeout ->
                                catchThrowable(() -> webhooks.post(endpoint, new byte[0], timeout))
                                        .getMessage();
                assertThat(call.apply(Duration.ofMinutes(1))).contains("status code 403");

                proxy.partition();
                proxy.heal();

                assertThat(call.apply(Duration.ofSeconds(6))).contains("context deadline exceeded");
                assertThat(call.apply(Duration.ofMinutes(1))).contains("status code 403");
            }
        }
    }
}
