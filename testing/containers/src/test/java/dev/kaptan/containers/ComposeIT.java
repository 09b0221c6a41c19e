package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Tests the five services as separate processes, built from the sources as a user builds them.
 * There are two controller and two scheduler processes, each pair with one leader. Any process may
 * be killed.
 */
@Tag("nightly")
@ExtendWith(DesktopExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ComposeIT {

    private static final Duration LONG = Duration.ofMinutes(4);

    private static final int WEB_PORT = FreePort.any();
    private static final int PROMETHEUS_PORT = FreePort.any();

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

    private static SimulatedDesktop desktop;
    private static ComposeCluster cluster;

    @BeforeAll
    static void start(SimulatedDesktop engine) throws IOException {
        desktop = engine;
        desktop.provide("debian", "debian:13.8-slim");
        desktop.provide("maven", "maven:3-eclipse-temurin-25");
        cluster =
                new ComposeCluster(
                        desktop, Map.of("KAPTAN_PROMETHEUS_PORT", String.valueOf(PROMETHEUS_PORT)));
        cluster.up();
        cluster.compose("up", "-d", "--wait", "--scale=controller=2", "--scale=scheduler=2");
    }

    @AfterAll
    static void stopAndLeaveNothing() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(0)
    void everyServiceUsesAnAotCache() {
        for (var service : List.of("state", "gateway", "scheduler", "controller", "agent")) {
            assertThat(docker("exec", container(service), "sh", "-c", "cat /proc/[0-9]*/maps || :"))
                    .as(service)
                    .contains(".aot");
        }
    }

    @Test
    @Order(0)
    void theAotCacheIsUsedOnAnotherFileSystem() {
        var strict = "/opt/kaptan/image/service-entrypoint -XX:AOTMode=on --version";

        assertThat(NodeImageIT.withReorderedJars(desktop, ComposeCluster.IMAGE, strict).orThrow())
                .contains("sharing");
    }

    @Test
    @Order(1)
    void aPodRunsAndItsStreamsReachTheClient() {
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
        kubectl(
                        "expose",
                        "deployment",
                        "web",
                        "--port=" + WEB_PORT,
                        "--target-port=80",
                        "--type=LoadBalancer")
                .orThrow();
        kubectl("rollout", "status", "deployment/web", "--timeout=200s").orThrow();
        var ask = "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 5 web " + WEB_PORT;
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
        kubectl(
                        "wait",
                        "service/web",
                        "--for=jsonpath={.status.loadBalancer.ingress[0].ip}=127.0.0.1")
                .orThrow();
        TestWebServer.awaitPage("http://127.0.0.1:" + WEB_PORT, "Hello from web-");
        assertThat(
                        kubectl("get", "--raw", "/api/v1/namespaces/default/services/web/proxy/")
                                .orThrow())
                .contains("Hello from web-");
        kubectl("delete", "deployment,service", "web").orThrow();
    }

    /** No Grafana is packaged for the test hosts, so this runs the dashboard's queries itself. */
    @Test
    @Order(3)
    void prometheusScrapesEveryServiceAndHasDataForTheDashboard() throws IOException {
        desktop.provide("prometheus", "prom/prometheus:v3.5.3");
        var setup = cluster.compose("run", "--rm", "-T", "--no-deps", "monitoring-setup");
        var login = "admin:" + setup.replaceAll("(?s).*the password (\\w+).*", "$1");
        cluster.compose("--profile=monitoring", "up", "-d", "--wait", "--no-deps", "prometheus");

        // Two replicas each of the scheduler and the controllers, and two paths of the agent.
        eventually("all targets are up", () -> hasData(login, "sum(up) == 8 and count(up) == 8"));
        assertThat(hasData("admin:admin", "up")).isFalse();
        var dashboard = Files.readString(Path.of("../../docs/dashboards/kaptan.json"));
        var queries =
                Pattern.compile("\"expr\": \"(.*)\",")
                        .matcher(dashboard)
                        .results()
                        .map(found -> found.group(1).replace("\\\"", "\""))
                        .toList();
        assertThat(queries).hasSizeGreaterThan(10);
        kubectl("apply", "-f", Path.of("src/test/resources/volume.yaml").toAbsolutePath() + "")
                .orThrow();
        queries.forEach(query -> eventually("data for " + query, () -> hasData(login, query)));
    }

    private static boolean hasData(String login, String query) {
        var url = "http://127.0.0.1:%d/api/v1/query".formatted(PROMETHEUS_PORT);
        return ExternalCommand.of(
                        "curl", "-s", "-u", login, url, "--data-urlencode", "query=" + query)
                .run(LONG)
                .output()
                .contains("\"value\":");
    }

    @Test
    @Order(4)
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
        docker("start", controller, scheduler);
    }

    @Test
    @Order(5)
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
                docker("start", container(service));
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
    @Order(6)
    void aKilledNodeRestartsItsContainersAndTheOnlyNodeLosesNoPods() {
        var led = names("app=led");
        kill(container("agent"));
        docker("start", container("agent"));
        eventually(
                "the agent responds", () -> kubectl("exec", "box", "--", "true").exitCode() == 0);

        // The Deployment's Pods would be evicted immediately if there were another node.
        kubectl("patch", "deployment", "led", "-p", EVICT_IMMEDIATELY_PATCH).orThrow();
        kubectl("rollout", "status", "deployment/led", "--timeout=200s").orThrow();
        eventually("the Pods before are gone", () -> Collections.disjoint(names("app=led"), led));
        var staying = names("app=led");
        kill(container("agent"));
        eventually(
                "the lost node is marked",
                Duration.ofMinutes(3),
                () -> kubectl("get", "node", "-o", NODE).output(),
                text -> text.startsWith("Unknown ") && text.contains("NoSchedule:unreachable"));
        eventually(
                "its Pods are not ready",
                Duration.ofMinutes(1),
                () -> kubectl("get", "pod", "box", "-o", READY).output(),
                "False Running"::equals);

        docker("start", container("agent"));
        kubectl("wait", "--for=condition=Ready", "node", "--all", "--timeout=200s").orThrow();
        kubectl("wait", "--for=condition=Ready", "pod/box", "--timeout=200s").orThrow();
        kubectl("rollout", "status", "deployment/led", "--timeout=200s").orThrow();
        assertThat(names("app=led")).containsExactlyInAnyOrderElementsOf(staying);
        eventually(
                "the agent responds", () -> kubectl("exec", "box", "--", "true").exitCode() == 0);
    }

    @Test
    @Order(7)
    void afterAPowerLossTheClusterReturnsByItself() {
        desktop.powerOff();
        desktop.powerOn();

        eventually("a Pod runs again", () -> kubectl("exec", "box", "--", "true").exitCode() == 0);
    }

    /** Kills a container to simulate a crash; Compose does not restart it automatically. */
    private static void kill(String container) {
        docker("kill", "--signal=KILL", container);
    }

    private static String container(String service) {
        return docker(
                "ps",
                "-aq",
                "--filter",
                "label=com.docker.compose.service=" + service,
                "--filter",
                "name=-1$");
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
        eventually(what, LONG, condition::getAsBoolean, Boolean::booleanValue);
    }

    private static <T> void eventually(
            String what, Duration timeout, Supplier<T> probe, Predicate<T> condition) {
        Polling.await(what, timeout)
                .pollInterval(Duration.ofMillis(200))
                .until(probe::get, condition);
    }

    private static List<String> names(String selector) {
        return kubectl("get", "pods", "-l", selector, "-o", "name").orThrow().lines().toList();
    }

    private static String docker(String... args) {
        return cluster.docker(args);
    }

    private static ExternalCommand.Result kubectl(String... args) {
        return cluster.kubectl(args);
    }
}
