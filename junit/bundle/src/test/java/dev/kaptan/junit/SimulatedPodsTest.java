package dev.kaptan.junit;

import static dev.kaptan.junit.ContainerBehavior.exits;
import static dev.kaptan.junit.ContainerBehavior.failsToPull;
import static dev.kaptan.junit.ContainerBehavior.keepsRunning;
import static dev.kaptan.junit.ContainerBehavior.prints;
import static dev.kaptan.junit.ContainerBehavior.ready;
import static dev.kaptan.junit.ContainerBehavior.respondsToExec;
import static dev.kaptan.junit.ContainerBehavior.runsOutOfMemory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Every test reads the Pod right after {@link Kaptan#awaitIdle}, which tests that method too. */
@KaptanTest
class SimulatedPodsTest {

    private static final String APP = "containers: [{name: app, image: 'app:1'}]";
    private static final String MOUNTING =
            "containers: [{name: app, image: 'app:1', volumeMounts: [{name: v, mountPath: /v}]}]";

    private Kaptan cluster;
    private KubernetesClient client;
    private PodResource pod;

    @BeforeEach
    void connect(Kaptan cluster, KubernetesClient client) {
        this.cluster = cluster;
        this.client = client;
        pod = client.pods().withName("p");
    }

    private void create(String spec) {
        client.resource(
                        "apiVersion: v1\nkind: Pod\nmetadata: {name: p, labels: {app: p}}\nspec: {"
                                + spec
                                + "}")
                .create();
    }

    private Pod settled() {
        cluster.awaitIdle();
        return pod.get();
    }

    private ContainerStatus app() {
        return settled().getStatus().getContainerStatuses().getFirst();
    }

    private boolean isReady() {
        return Readiness.isPodReady(settled());
    }

    private void setImage(String image) {
        pod.patch(
                PatchContext.of(PatchType.STRATEGIC_MERGE),
                "{\"spec\":{\"containers\":[{\"name\":\"app\",\"image\":\"%s\"}]}}"
                        .formatted(image));
    }

    @Test
    void aReadinessGateOpensWhenItsConditionIsTrue() {
        create(APP + ", readinessGates: [{conditionType: example.com/registered}]");
        assertThat(isReady()).isFalse();
        pod.editStatus(each ->
                new PodBuilder(each)
                        .editStatus()
                        .addNewCondition()
                        .withType("example.com/registered")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build());
        assertThat(isReady()).isTrue();
    }

    @Test
    void aPodFailsAtItsDeadline() {
        create(APP + ", activeDeadlineSeconds: 600");
        assertThat(isReady()).isTrue();
        cluster.advance(Duration.ofMinutes(10));
        assertThat(settled().getStatus().getReason()).isEqualTo("DeadlineExceeded");
    }

    @Test
    void aNewImageRestartsTheContainer() {
        create(APP);
        assertThat(app().getRestartCount()).isZero();
        setImage("app:2");
        assertThat(app())
                .extracting("image", "restartCount", "ready")
                .containsExactly("docker.io/library/app:2", 1, true);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "containers: [{name: app, image: a, envFrom: [{secretRef: {name: s}}]}] | Secret |"
                        + " CreateContainerConfigError",
                "containers: [{name: app, image: a, envFrom: [{configMapRef: {name: s}}]}] |"
                        + " ConfigMap | CreateContainerConfigError",
                "containers: [{name: app, image: a, volumeMounts: [{name: v, mountPath: /v}]}],"
                    + " volumes: [{name: v, secret: {secretName: s}}] | Secret | ContainerCreating",
                "containers: [{name: app, image: a, volumeMounts: [{name: v, mountPath: /v}]}],"
                    + " volumes: [{name: v, configMap: {name: s}}] | ConfigMap | ContainerCreating",
                "containers: [{name: app, image: a, volumeMounts: [{name: v, mountPath: /v}]}],"
                    + " volumes: [{name: v, projected: {sources: [{secret: {name: s}}]}}] | Secret"
                    + " | ContainerCreating"
            })
    void aPodWaitsForAMissingObject(String spec, String kind, String reason) {
        create(spec);
        assertThat(app().getState().getWaiting().getReason()).isEqualTo(reason);
        assertThat(cluster.report(client.getNamespace()))
                .contains(kind.toLowerCase(Locale.ROOT) + " \"s\" not found");
        client.resource("apiVersion: v1\nkind: %s\nmetadata: {name: s}".formatted(kind)).create();
        assertThat(isReady()).isTrue();
    }

    @Test
    void initContainersCompleteAndSidecarsKeepRunning() {
        create(
                APP
                        + ", initContainers: [{name: init, image: a}, {name: sidecar, image: a,"
                        + " restartPolicy: Always}]");
        var init = settled().getStatus().getInitContainerStatuses();
        assertThat(init.get(0).getState().getTerminated().getReason()).isEqualTo("Completed");
        assertThat(init.get(1).getState().getRunning()).isNotNull();
        assertThat(isReady()).isTrue();
    }

    @Test
    void settingsThatDependOnTheHostAreAccepted() {
        create(
                MOUNTING
                        + """
                        , hostUsers: false, securityContext: {runAsNonRoot: true, fsGroup: 1, appArmorProfile: {type: RuntimeDefault},
                          seccompProfile: {type: Localhost, localhostProfile: none.json}}, volumes: [{name: v, csi: {driver: absent.example.com}}]\
                        """);
        assertThat(isReady()).isTrue();
    }

    @Test
    void probesAndHooksSendNoRequest() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            create(
                    """
                    containers: [{name: app, image: a, readinessProbe: {%1$s, initialDelaySeconds: 300}, startupProbe: {%1$s},
                      livenessProbe: {%1$s}, lifecycle: {postStart: {%1$s}}}]\
                    """
                            .formatted(
                                    "httpGet: {host: 127.0.0.1, port: %d}"
                                            .formatted(server.getLocalPort())));
            assertThat(isReady()).isTrue();
            server.setSoTimeout(1);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void aCrashingContainerBacksOffAndRecovers() {
        var crash = cluster.simulate(Containers.withImage("app"), prints("no database"), exits(3));
        create(APP);
        assertThat(app().getState().getWaiting().getReason()).isEqualTo("CrashLoopBackOff");
        assertThat(app().getLastState().getTerminated().getExitCode()).isEqualTo(3);
        assertThat(pod.terminated().getLog()).isEqualTo("no database\n");
        crash.close();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(isReady()).isTrue();
    }

    @Test
    void aRunningContainerIsKilledForItsMemory() {
        create(APP + ", restartPolicy: Never");
        assertThat(isReady()).isTrue();
        cluster.simulate(Containers.inPods("app=other"), exits(1));
        cluster.simulate(Containers.withImage("ap"), exits(1));
        cluster.simulate(Containers.all().inNamespace("default"), exits(1));
        assertThat(isReady()).isTrue();
        cluster.simulate(Containers.inPods("app in (p)").named("app"), runsOutOfMemory());
        assertThat(app().getState().getTerminated())
                .extracting("reason", "exitCode")
                .containsExactly("OOMKilled", 137);
    }

    @Test
    void aContainerExitsWhenTheClockReachesItsTime() {
        cluster.simulate(Containers.all(), exits(0, Duration.ofHours(1)));
        create(APP + ", restartPolicy: Never");
        assertThat(isReady()).isTrue();
        cluster.advance(Duration.ofHours(1));
        assertThat(settled().getStatus().getPhase()).isEqualTo("Succeeded");
    }

    @Test
    void aLaterBehaviorCancelsATimedExit() {
        cluster.simulate(Containers.all(), exits(1, Duration.ofHours(1)));
        create(APP + ", restartPolicy: Never");
        cluster.simulate(Containers.all(), keepsRunning());
        cluster.advance(Duration.ofHours(2));
        assertThat(isReady()).isTrue();
    }

    @Test
    void aJobRunsUntilTheTestEndsIt() {
        cluster.simulate(Containers.withImage("app:1"), keepsRunning());
        client.resource(
                        "apiVersion: batch/v1\n"
                                + "kind: Job\n"
                                + "metadata: {name: j}\n"
                                + "spec: {template: {spec: {restartPolicy: Never, "
                                + APP
                                + "}}}")
                .create();
        var job = client.batch().v1().jobs().withName("j");
        cluster.awaitIdle();
        assertThat(job.get().getStatus().getReady()).isEqualTo(1);
        cluster.simulate(Containers.withImage("app:1"), exits(0));
        cluster.awaitIdle();
        assertThat(job.get().getStatus().getSucceeded()).isEqualTo(1);
    }

    @Test
    void aFailedPullBacksOffUntilTheImageChanges() {
        cluster.simulate(Containers.withImage("app:1"), failsToPull("manifest unknown"));
        create(APP);
        assertThat(app().getState().getWaiting().toString()).contains("manifest unknown");
        Polling.await("ImagePullBackOff")
                .until(() -> {
                    cluster.advance(Duration.ofSeconds(2));
                    return app().getState().getWaiting().getReason().equals("ImagePullBackOff");
                });
        setImage("app:2");
        assertThat(isReady()).isTrue();
    }

    @Test
    void aContainerWithoutAProbeBecomesUnreadyAndReadyAgain() {
        create(APP);
        assertThat(isReady()).isTrue();
        try (var unready = cluster.simulate(Containers.inPods("app=p"), ready(false))) {
            assertThat(isReady()).isFalse();
        }
        assertThat(isReady()).isTrue();
    }

    @Test
    void aFollowedLogShowsLaterLines() throws IOException {
        cluster.simulate(Containers.all(), prints("one", "two"));
        create(APP);
        assertThat(isReady()).isTrue();
        try (var log = pod.tailingLines(1).watchLog()) {
            var lines =
                    new BufferedReader(
                            new InputStreamReader(log.getOutput(), StandardCharsets.UTF_8));
            assertThat(lines.readLine()).isEqualTo("two");
            cluster.simulate(Containers.all(), prints("three"));
            assertThat(lines.readLine()).isEqualTo("three");
        }
        assertThat(pod.limitBytes(5).getLog()).isEqualTo("one\nt");
    }

    @Test
    void execRunsTheScript() throws Exception {
        create(APP);
        assertThat(isReady()).isTrue();
        cluster.simulate(
                Containers.all(),
                respondsToExec(command -> new ExecOutput(4, command.toString(), "warning")));
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        try (var exec = pod.writingOutput(out).writingError(err).exec("psql", "-c", "select 1")) {
            assertThat(exec.exitCode().get(1, TimeUnit.MINUTES)).isEqualTo(4);
        }
        assertThat(out).hasToString("[psql, -c, select 1]");
        assertThat(err).hasToString("warning");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec?command=ls&stdout=1",
                "attach?stdout=1",
                "portforward?ports=80",
                "proxy/"
            })
    void unsupportedCallsFailWithAClientError(String subresource) {
        create(APP);
        assertThat(isReady()).isTrue();
        assertThatThrownBy(() ->
                        client.raw(
                                "/api/v1/namespaces/"
                                        + client.getNamespace()
                                        + "/pods/p/"
                                        + subresource))
                .isInstanceOfSatisfying(
                        KubernetesClientException.class,
                        e -> assertThat(e.getCode()).isEqualTo(400))
                .hasMessageContaining("Pods are simulated");
    }

    @Test
    void aClaimIsProvisioned() {
        client.resource(
                        "apiVersion: v1\n"
                            + "kind: PersistentVolumeClaim\n"
                            + "metadata: {name: data}\n"
                            + "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage:"
                            + " 1Gi}}}")
                .create();
        create(MOUNTING + ", volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]");
        assertThat(isReady()).isTrue();
    }

    @Test
    void anInvalidSelectorIsRejected() {
        assertThatThrownBy(() -> cluster.simulate(Containers.inPods("a in"), exits(1)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
