package dev.kaptan.agent;

import static dev.kaptan.agent.testing.TestPods.bound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

import tools.jackson.databind.json.JsonMapper;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Tests the whole agent over HTTP, as API client and as server, with simulated containers. */
@ResourceLock(AgentUnderTest.NODE)
class AgentTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir static Path directory;
    private static TestApiServer api;
    private static TestPki pki;
    private static InMemoryContainerRuntime runtime;
    private static AgentUnderTest agent;
    private static Node registered;

    @BeforeAll
    static void startAgent() throws Exception {
        api = new TestApiServer();
        pki = new TestPki(directory);
        runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(),
                        spec -> SimulatedBehavior.runsForever().writing("hello"));
        runtime.withImage("busybox:1.36").withFailingPull("nowhere:1", "no such host");
        agent = AgentUnderTest.start(api, directory.resolve("data"), pki, runtime);
        registered = AgentUnderTest.assignPodCidr(api);
    }

    private static NodeCondition ready(Node node) {
        return node.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .findFirst()
                .orElseThrow();
    }

    @AfterAll
    static void stopAgent() {
        agent.close();
        api.close();
    }

    private static Pod await(String name, Predicate<Pod> condition) throws Exception {
        return Polling.await(SOON)
                .until(
                        () -> api.pod(name),
                        pod -> pod != null && pod.getStatus() != null && condition.test(pod));
    }

    private static boolean isRunning(Pod pod) {
        return "Running".equals(pod.getStatus().getPhase());
    }

    private static @Nullable ContainerStateWaiting waiting(Pod pod) {
        var statuses = pod.getStatus().getContainerStatuses();
        return statuses.isEmpty() ? null : statuses.getFirst().getState().getWaiting();
    }

    private static HttpResponse<String> get(String client, String path) throws Exception {
        try (var http = HttpClient.newBuilder().sslContext(pki.client(client)).build()) {
            return http.send(
                    HttpRequest.newBuilder(URI.create(agent.url(path))).build(),
                    BodyHandlers.ofString());
        }
    }

    private static HttpResponse<String> asGateway(String path) throws Exception {
        return get("kube-apiserver-kubelet-client", path);
    }

    @Test
    void registersItsNodeAndRenewsItsLease() throws Exception {
        var node = AgentUnderTest.node(api);
        assertThat(node.getMetadata().getLabels())
                .containsEntry("kubernetes.io/hostname", AgentUnderTest.NODE)
                .containsEntry("kubernetes.io/os", "linux");
        assertThat(node.getStatus().getNodeInfo().getKubeletVersion())
                .isEqualTo("v1.37.0+kaptan." + KaptanVersion.CURRENT.text());
        assertThat(node.getStatus().getCapacity().get("cpu").toString()).isEqualTo("4");
        assertThat(node.getStatus().getCapacity().get("pods").toString()).isEqualTo("110");
        var lease =
                Polling.await(SOON)
                        .until(
                                () ->
                                        api.client
                                                .leases()
                                                .inNamespace("kube-node-lease")
                                                .withName(AgentUnderTest.NODE)
                                                .get(),
                                Objects::nonNull);
        assertThat(lease.getSpec().getHolderIdentity()).isEqualTo(AgentUnderTest.NODE);
    }

    @Test
    void acceptsPodsOnceTheyCanGetIpAddresses() throws Exception {
        assertThat(ready(registered).getStatus()).isEqualTo("False");
        assertThat(ready(registered).getMessage())
                .startsWith("container runtime network not ready: NetworkReady=false");
        Polling.await(SOON).until(() -> ready(AgentUnderTest.node(api)).getStatus().equals("True"));
    }

    @Test
    void runsABoundPodAndDeletesItsObjectAfterTermination() throws Exception {
        api.create(bound("one", "busybox:1.36"));
        var pod = await("one", AgentTest::isRunning);
        assertThat(pod.getStatus().getPodIP()).startsWith("10.244.7.");
        assertThat(asGateway("/containerLogs/default/one/app").body()).isEqualTo("hello\n");
        assertThat(asGateway("/pods").body()).contains("\"name\":\"one\"");
        assertThat(asGateway("/metrics/resource").body()).contains("node_cpu_usage_seconds_total");
        api.delete("one");
        Polling.await(SOON).until(() -> api.pod("one") == null);
        Polling.await(SOON)
                .until(() ->
                        runtime.containers().stream().noneMatch(c -> c.pod().name().equals("one")));
    }

    /** There may be thousands of finished Pods. */
    @Test
    void doesNotSyncATerminatedPodUntilItChanges() throws Exception {
        var workers = agent.parts().workers();
        var job = bound("job", "busybox:1.36");
        job.getSpec().setRestartPolicy("Never");
        api.create(job);
        var uid = await("job", AgentTest::isRunning).getMetadata().getUid();
        assertThat(workers.resync(uid)).isTrue();
        runtime.containers().stream()
                .filter(each -> each.pod().name().equals("job"))
                .forEach(each -> runtime.end(each.id(), 0, ContainerState.ExitCause.EXITED));
        await("job", each -> "Succeeded".equals(each.getStatus().getPhase()));
        Polling.await(SOON).until(() -> !workers.resync(uid));
        api.delete("job");
        Polling.await(SOON).until(() -> api.pod("job") == null);
    }

    @Test
    void reportsWhyAnImageCannotBePulled() throws Exception {
        api.create(bound("pull", "nowhere:1"));
        var pod =
                await(
                        "pull",
                        each ->
                                waiting(each) != null
                                        && "ErrImagePull".equals(waiting(each).getReason()));
        assertThat(waiting(pod).getMessage()).contains("no such host");
        api.forceDelete("pull");
    }

    private static Pod sized(Pod pod, String cpu) {
        return new PodBuilder(pod)
                .editSpec()
                .editFirstContainer()
                .withNewResources()
                .addToRequests("cpu", new Quantity(cpu))
                .endResources()
                .endContainer()
                .endSpec()
                .build();
    }

    private static void resize(String cpu) {
        api.merge(
                api.pods("grows").subresource("resize"),
                """
                {"spec": {"containers": [
                  {"name": "app", "resources": {"requests": {"cpu": "%s"}}}]}}
                """
                        .formatted(cpu));
    }

    private static @Nullable PodCondition resizing(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().startsWith("PodResize"))
                .findFirst()
                .orElse(null);
    }

    @Test
    void resizesARunningContainerOrReportsWhyNot() throws Exception {
        api.create(sized(bound("grows", "busybox:1.36"), "100m"));
        var pod = await("grows", AgentTest::isRunning);
        var container =
                runtime.containers().stream()
                        .filter(each -> each.pod().name().equals("grows"))
                        .findFirst()
                        .orElseThrow();
        assertThat(runtime.resources(container.id()).cpuShares()).isEqualTo(102);

        resize("500m");
        pod = await("grows", each -> cpu(each).equals("500m") && resizing(each) == null);
        assertThat(runtime.resources(container.id()).cpuShares()).isEqualTo(512);
        var status = pod.getStatus().getContainerStatuses().getFirst();
        assertThat(status.getRestartCount()).isZero();
        assertThat(status.getAllocatedResources()).containsEntry("cpu", new Quantity("500m"));

        api.create(sized(bound("holds", "busybox:1.36"), "1"));
        await("holds", AgentTest::isRunning);
        resize("3500m");
        pod = await("grows", each -> resizing(each) != null);
        assertThat(resizing(pod).getReason()).isEqualTo("Deferred");
        assertThat(resizing(pod).getMessage())
                .isEqualTo(
                        "Node didn't have enough resource: cpu, requested: 3500, used: 1000,"
                                + " capacity: 4000");
        assertThat(cpu(pod)).isEqualTo("500m");

        resize("500m");
        await("grows", each -> resizing(each) == null);
        api.forceDelete("grows");
        api.forceDelete("holds");
    }

    @Test
    void runsAStaticPodAndCreatesItsMirrorPod() throws Exception {
        var manifests = Files.createDirectories(directory.resolve("data/manifests"));
        Files.writeString(
                manifests.resolve("web.yaml"),
                """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: static
                spec:
                  containers:
                  - name: app
                    image: busybox:1.36
                """);
        var name = "static-" + AgentUnderTest.NODE;
        var mirror = await(name, AgentTest::isRunning);
        assertThat(mirror.getMetadata().getAnnotations())
                .containsEntry("kubernetes.io/config.source", "file")
                .containsEntry(
                        "kubernetes.io/config.mirror",
                        mirror.getMetadata().getAnnotations().get("kubernetes.io/config.hash"));
        assertThat(asGateway("/containerLogs/default/" + name + "/app").body())
                .isEqualTo("hello\n");

        var container = containersOf(name).getFirst();
        api.forceDelete(name);
        var again = await(name, AgentTest::isRunning);
        assertThat(again.getMetadata().getUid()).isNotEqualTo(mirror.getMetadata().getUid());
        assertThat(containersOf(name)).as("it went on").containsExactly(container);

        Files.delete(manifests.resolve("web.yaml"));
        Polling.await(SOON).until(() -> api.pod(name) == null);
        Polling.await(SOON).until(() -> containersOf(name).isEmpty());
    }

    private static Pod annotated(String name, String key, String value) {
        return new PodBuilder(bound(name, "busybox:1.36"))
                .editMetadata()
                .addToAnnotations(key, value)
                .endMetadata()
                .build();
    }

    /** Any user who may create a Pod can set the annotations of static Pods. */
    @Test
    void doesNotTrustStaticPodAnnotationsOnAnApiPod() throws Exception {
        var foreign = Files.createDirectories(directory.resolve("foreign")).resolve("file");
        Files.writeString(foreign, "stays");
        api.create(bound("other", "busybox:1.36"));
        await("other", AgentTest::isRunning);
        api.create(
                annotated("mirror", "kubernetes.io/config.mirror", foreign.getParent().toString()));
        Polling.await(SOON).until(() -> api.pod("mirror") == null);
        assertThat(foreign).exists();

        api.create(annotated("file", "kubernetes.io/config.source", "file"));
        await("file", AgentTest::isRunning);
        api.forceDelete("file");
        api.forceDelete("other");
    }

    private static List<Container> containersOf(String pod) {
        return runtime.containers().stream().filter(c -> c.pod().name().equals(pod)).toList();
    }

    /** The agent checks the limits every ten seconds. */
    @Test
    void evictsAPodWhoseVolumeOutgrowsItsLimit() throws Exception {
        var pod =
                new PodBuilder(bound("fills", "busybox:1.36"))
                        .editSpec()
                        .addNewVolume()
                        .withName("cache")
                        .withNewEmptyDir()
                        .withSizeLimit(new Quantity("1Mi"))
                        .endEmptyDir()
                        .endVolume()
                        .endSpec()
                        .build();
        api.create(TestPods.mountingAll(pod));
        var uid = await("fills", AgentTest::isRunning).getMetadata().getUid();
        var volume =
                directory.resolve("data/pods/" + uid + "/volumes/kubernetes.io~empty-dir/cache");
        Files.write(volume.resolve("file"), new byte[2 << 20]);
        var evicted = await("fills", each -> "Failed".equals(each.getStatus().getPhase()));
        assertThat(evicted.getStatus().getReason()).isEqualTo("Evicted");
        assertThat(evicted.getStatus().getMessage())
                .isEqualTo("Usage of EmptyDir volume \"cache\" exceeds the limit \"1Mi\". ");
        api.forceDelete("fills");
    }

    @Test
    void reportsVolumeStatsOfPersistentVolumeClaims() throws Exception {
        var disk = Files.createDirectories(directory.resolve("disk"));
        api.create(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: rows}
                spec:
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
                  storageClassName: ""
                  volumeName: pv-1
                """);
        var claim = api.client.persistentVolumeClaims().inNamespace("default").withName("rows");
        api.create(
                """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: pv-1}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  claimRef: {namespace: default, name: rows, uid: %s}
                  local: {path: "%s"}
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                      - matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]
                """
                        .formatted(claim.get().getMetadata().getUid(), disk));
        api.merge(claim.subresource("status"), "{\"status\": {\"phase\": \"Bound\"}}");
        var pod =
                new PodBuilder(bound("keeps", "busybox:1.36"))
                        .editSpec()
                        .addNewVolume()
                        .withName("data")
                        .withNewPersistentVolumeClaim("rows", false)
                        .endVolume()
                        .endSpec()
                        .build();
        api.create(TestPods.mountingAll(pod));
        await("keeps", AgentTest::isRunning);
        var labels = "{namespace=\"default\",persistentvolumeclaim=\"rows\"} ";
        var metrics =
                Polling.await(SOON)
                        .until(
                                () -> {
                                    var text = body("/metrics");
                                    return text.contains(
                                                    "kubelet_volume_stats_capacity_bytes" + labels)
                                            ? text
                                            : null;
                                },
                                Objects::nonNull);
        for (var figure :
                List.of("available_bytes", "used_bytes", "inodes", "inodes_free", "inodes_used")) {
            assertThat(metrics).contains("kubelet_volume_stats_" + figure + labels);
        }
        var summary = body("/stats/summary");
        assertThat(summary)
                .contains("\"name\":\"data\"", "\"pvcRef\":{")
                .contains("\"usageBytes\":", "\"usageNanoCores\":")
                .contains("\"capacityBytes\":" + disk.toFile().getTotalSpace());
        assertThat(JsonMapper.shared().readTree(summary).at("/node/memory").propertyNames())
                .contains("usageBytes", "workingSetBytes", "rssBytes");
        api.forceDelete("keeps");
    }

    private static String body(String path) {
        try {
            return asGateway(path).body();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static String cpu(Pod pod) {
        var resources = pod.getStatus().getContainerStatuses().getFirst().getResources();
        return String.valueOf(resources.getRequests().get("cpu"));
    }

    @Test
    void rejectsAPodWithAnUnsafeSysctl() throws Exception {
        var pod =
                new PodBuilder(bound("unsafe", "busybox:1.36"))
                        .editSpec()
                        .withNewSecurityContext()
                        .addNewSysctl("kernel.msgmax", "65536")
                        .endSecurityContext()
                        .endSpec()
                        .build();
        api.create(pod);
        var rejected = await("unsafe", each -> "Failed".equals(each.getStatus().getPhase()));
        assertThat(rejected.getStatus().getReason()).isEqualTo("SysctlForbidden");
        assertThat(rejected.getStatus().getMessage())
                .isEqualTo("Pod was rejected: forbidden sysctl: \"kernel.msgmax\" not allowlisted");
        assertThat(runtime.containers()).noneMatch(each -> each.pod().name().equals("unsafe"));
        api.forceDelete("unsafe");
    }

    @Test
    void rejectsAPodThatRequestsMoreThanTheNodeHas() throws Exception {
        api.create(sized(bound("large", "busybox:1.36"), "5"));
        var rejected = await("large", each -> "Failed".equals(each.getStatus().getPhase()));
        assertThat(rejected.getStatus().getReason()).isEqualTo("OutOfcpu");
        assertThat(rejected.getStatus().getMessage())
                .startsWith(
                        "Pod was rejected: Node didn't have enough resource: cpu, requested: 5000,")
                .endsWith("capacity: 4000");
        assertThat(containersOf("large")).isEmpty();
        api.forceDelete("large");
    }

    @Test
    void acceptsOnlyAuthorizedClients() throws Exception {
        assertThat(asGateway("/pods").statusCode()).isEqualTo(200);
        var node = get("kube-apiserver-kubelet-client,O=system:nodes,CN=system:node:n2", "/pods");
        assertThat(node.statusCode()).isEqualTo(401);
        var anonymous = get("somebody", "/pods");
        assertThat(anonymous.statusCode()).isEqualTo(403);
        assertThat(anonymous.body()).contains("user=somebody");
        assertThat(get(null, "/pods").statusCode()).isEqualTo(401);
        assertThat(get(null, "/healthz").statusCode()).isEqualTo(401);
        assertThat(asGateway("/healthz").statusCode()).isIn(200, 503);
    }

    /** The certificate lists neither all addresses of the host nor the names of load balancers. */
    @Test
    void servesRequestsForAnyHostName() throws Exception {
        int port = URI.create(agent.url("/")).getPort();
        var sockets = pki.client("kube-apiserver-kubelet-client").getSocketFactory();
        try (var socket = sockets.createSocket("127.0.0.1", port)) {
            var request = "GET /pods HTTP/1.1\r\nHost: 127.0.0.2\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var response =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(response).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void returnsClearErrorsForUnknownOrUnsupportedRequests() throws Exception {
        var missing = asGateway("/containerLogs/default/nobody/app");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.body()).isEqualTo("pod does not exist: default/nobody");
        assertThat(asGateway("/run/default/one/app").statusCode()).isEqualTo(501);
    }
}
