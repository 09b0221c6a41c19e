package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.FreePorts;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Tests the five services as separate processes, built from the Dockerfile with the current jars.
 * There are two controller and two scheduler processes, each pair with one leader. Any process may
 * be killed.
 */
@Tag("robustness")
@NeedsEngine
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ComposeIT {

    private static final Duration LONG = Duration.ofMinutes(4);

    /**
     * The image build includes a class-loading training run, which takes minutes on a busy host.
     */
    private static final Duration BUILD = Duration.ofMinutes(15);

    /** Seven JVMs start concurrently. */
    private static final Duration START = Duration.ofMinutes(6);

    private static final int PORT = FreePorts.find(1).api();

    private static final String EVICT_IMMEDIATELY_PATCH =
            "{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":1,\"tolerations\":"
                + "[{\"key\":\"node.kubernetes.io/unreachable\",\"operator\":\"Exists\","
                + "\"effect\":\"NoExecute\",\"tolerationSeconds\":0}]}}}}";
    private static final String NODE =
            "go-template={{range .items}}{{range .status.conditions}}{{if eq .type \"Ready\"}}"
                    + "{{.status}} {{end}}{{end}}{{range .spec.taints}}{{.effect}}:"
                    + "{{slice .key 19}} {{end}}{{end}}";
    private static final String READY =
            "jsonpath={.status.conditions[?(@.type==\"Ready\")].status} {.status.phase}";

    @TempDir static Path directory;

    @BeforeAll
    static void start() throws IOException {
        // An interrupted run may have left its store behind, with leaders that no longer exist.
        compose("down", "-v").orThrow();
        compose(BUILD, "build", "pki").orThrow();
        compose(START, "up", "-d", "--wait", "--scale", "controller=2", "--scale", "scheduler=2")
                .orThrow();
        var kubeconfig = compose("run", "--rm", "-T", "kubeconfig").orThrow();
        Files.writeString(directory.resolve("kubeconfig"), kubeconfig);
    }

    @AfterAll
    static void stop() {
        kubectl("delete", "deployment,pod", "--all", "--grace-period=1", "--timeout=60s");
        compose("down", "-v").orThrow();
    }

    @Test
    @Order(1)
    void aPodRunsAndItsStreamsReachTheClient() {
        TestCluster.eventually(
                "the node is ready",
                START,
                () -> kubectl("get", "nodes").all(),
                text -> text.contains(" Ready "));
        TestCluster.eventually(
                "the service account is there",
                Duration.ofMinutes(1),
                () -> kubectl("get", "serviceaccount", "default").exitCode() == 0);

        kubectl("run", "box", "--image=busybox:1.36", "--", "sh", "-c", "echo begun; sleep 3600")
                .orThrow();
        kubectl("wait", "--for=condition=Ready", "pod/box", "--timeout=200s").orThrow();

        assertThat(kubectl("logs", "box").orThrow()).contains("begun");
        assertThat(kubectl("exec", "box", "--", "hostname").orThrow().strip()).isEqualTo("box");
    }

    @Test
    @Order(2)
    void servicesResolveAndAreReachableFromPodsAndTheHost() {
        kubectl("create", "deployment", "web", "--image=kaptan.dev/hello:1").orThrow();
        kubectl("expose", "deployment", "web", "--port=80", "--type=LoadBalancer").orThrow();
        kubectl("rollout", "status", "deployment/web", "--timeout=200s").orThrow();
        var ask = "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 5 web 80";
        eventually(
                "a Pod finds it by its name",
                () ->
                        kubectl("exec", "box", "--", "sh", "-c", ask)
                                .output()
                                .startsWith("HTTP/1.1 200"));
        eventually(
                "a Pod finds the API",
                () ->
                        kubectl(
                                                "exec",
                                                "box",
                                                "--",
                                                "sh",
                                                "-c",
                                                "nc -w 5 kubernetes 443 </dev/null")
                                        .exitCode()
                                == 0);
        var address = "jsonpath={.status.loadBalancer.ingress[0].ip}";
        eventually(
                "the machine reaches it",
                () ->
                        ExternalCommand.of(
                                                "curl",
                                                "-sfm5",
                                                "http://"
                                                        + kubectl(
                                                                        "get", "svc", "web", "-o",
                                                                        address)
                                                                .output())
                                        .run(LONG)
                                        .exitCode()
                                == 0);
        kubectl("delete", "deployment,service", "web").orThrow();
    }

    @Test
    @Order(3)
    void anotherProcessTakesOverFromLeadersThatWereKilled() {
        var controller = leader("kube-controller-manager");
        var scheduler = leader("kube-scheduler");
        kill(controller);
        kill(scheduler);

        kubectl("create", "deployment", "led", "--image=busybox:1.36", "--", "sleep", "3600")
                .orThrow();
        kubectl("rollout", "status", "deployment/led", "--timeout=200s").orThrow();
        assertThat(leader("kube-controller-manager")).isNotEqualTo(controller);
        assertThat(leader("kube-scheduler")).isNotEqualTo(scheduler);
        TestCluster.docker("start", controller, scheduler);
    }

    @Test
    @Order(4)
    void nothingAcknowledgedIsLostWhenTheStoreOrTheGatewayIsKilled() throws Exception {
        var acknowledged = new ConcurrentSkipListSet<String>();
        var writing = new AtomicBoolean(true);
        var writer =
                Thread.startVirtualThread(() -> {
                    for (int i = 0; writing.get(); i++) {
                        var name = "written-" + i;
                        if (kubectl("create", "configmap", name).exitCode() == 0) {
                            acknowledged.add(name);
                        }
                    }
                });
        try {
            for (var service : List.of("state", "gateway")) {
                awaitMore(acknowledged);
                kill(container(service));
                TestCluster.docker("start", container(service));
                awaitMore(acknowledged);
            }
        } finally {
            writing.set(false);
            writer.join();
        }
        var kept = kubectl("get", "configmaps", "-o", "name").orThrow().lines().toList();
        assertThat(kept).containsAll(acknowledged.stream().map("configmap/"::concat).toList());

        kubectl("scale", "deployment/led", "--replicas=2").orThrow();
        kubectl("rollout", "status", "deployment/led", "--timeout=200s").orThrow();
    }

    @Test
    @Order(5)
    void aKilledAgentRecoversItsContainersAndTheOnlyNodeLosesNoPods() {
        var box = containers("box");
        var led = names("app=led");
        kill(container("agent"));
        TestCluster.docker("start", container("agent"));
        eventually("the agent answers", () -> kubectl("exec", "box", "--", "true").exitCode() == 0);
        assertThat(containers("box")).isEqualTo(box);

        // The Deployment's Pods would be evicted immediately if there were another node.
        kubectl("patch", "deployment", "led", "-p", EVICT_IMMEDIATELY_PATCH).orThrow();
        kubectl("rollout", "status", "deployment/led", "--timeout=200s").orThrow();
        eventually("the Pods before are gone", () -> Collections.disjoint(names("app=led"), led));
        var staying = names("app=led");
        kill(container("agent"));
        TestCluster.eventually(
                "the lost node is marked",
                Duration.ofMinutes(3),
                () -> kubectl("get", "node", "-o", NODE).output(),
                text -> text.startsWith("Unknown ") && text.contains("NoSchedule:unreachable"));
        TestCluster.eventually(
                "its Pods are not ready",
                Duration.ofMinutes(1),
                () -> kubectl("get", "pod", "box", "-o", READY).output(),
                "False Running"::equals);

        TestCluster.docker("start", container("agent"));
        kubectl("wait", "--for=condition=Ready", "node", "--all", "--timeout=200s").orThrow();
        kubectl("wait", "--for=condition=Ready", "pod/box", "--timeout=200s").orThrow();
        kubectl("rollout", "status", "deployment/led", "--timeout=200s").orThrow();
        assertThat(names("app=led")).containsExactlyInAnyOrderElementsOf(staying);
        assertThat(containers("box")).isEqualTo(box);
    }

    /** Kills a container to simulate a crash; Compose does not restart it automatically. */
    private static void kill(String container) {
        TestCluster.docker("kill", "--signal=KILL", container);
    }

    private static String container(String service) {
        return compose("ps", "-a", "-q", service).orThrow().strip();
    }

    /**
     * The holder identity starts with the container's hostname, which is a prefix of the container
     * ID.
     */
    private static String leader(String lease) {
        var holder =
                kubectl(
                                "get",
                                "lease",
                                "-n",
                                "kube-system",
                                lease,
                                "-o",
                                "jsonpath={.spec.holderIdentity}")
                        .orThrow();
        return holder.substring(0, holder.indexOf('_'));
    }

    private static void awaitMore(Set<String> acknowledged) {
        int before = acknowledged.size();
        eventually("writes are acknowledged", () -> acknowledged.size() >= before + 5);
    }

    private static void eventually(String what, BooleanSupplier condition) {
        TestCluster.eventually(what, LONG, condition);
    }

    private static List<String> names(String selector) {
        return kubectl("get", "pods", "-l", selector, "-o", "name").orThrow().lines().toList();
    }

    private static String containers(String pod) {
        return kubectl(
                        "get",
                        "pod",
                        pod,
                        "-o",
                        "jsonpath={.status.containerStatuses[0].containerID}"
                                + " {.status.containerStatuses[0].restartCount}")
                .orThrow();
    }

    private static ExternalCommand.Result compose(String... args) {
        return compose(LONG, args);
    }

    private static ExternalCommand.Result compose(Duration timeout, String... args) {
        var all = new ArrayList<>(List.of("docker", "compose", "-p", "kaptan-it"));
        all.addAll(List.of(args));
        return ExternalCommand.of(all.toArray(String[]::new))
                .in(TestCluster.ROOT)
                .with(Map.of("KAPTAN_SOURCE", "prebuilt", "KAPTAN_PORT", String.valueOf(PORT)))
                .run(timeout);
    }

    private static ExternalCommand.Result kubectl(String... args) {
        var all = new ArrayList<>(List.of("kubectl"));
        all.addAll(List.of(args));
        return ExternalCommand.of(all.toArray(String[]::new))
                .with(Map.of("KUBECONFIG", directory.resolve("kubeconfig").toString()))
                .run(LONG);
    }
}
