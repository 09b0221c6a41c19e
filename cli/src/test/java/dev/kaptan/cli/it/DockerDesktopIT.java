package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Uses the CLI as an unprivileged user whose Docker context names an engine in a simulated VM. The
 * tests after the tutorial share one cluster.
 */
@Tag("nightly")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DockerDesktopIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String NOBODY = "65534";
    private static final String CURL = "curl -fsS --noproxy '*' --max-time 5 ";

    @TempDir private static Path directory;
    private static SimulatedDesktop desktop;
    private static int apiPort;
    private static int webPort;

    @BeforeAll
    static void install() throws IOException {
        assumeThat(SimulatedDesktop.isSupported())
                .as("root, and tools/install-test-tools")
                .isTrue();
        desktop = SimulatedDesktop.start(directory.resolve("vm"), "busybox:1.36");
        var script =
                "chmod 755 . && mkdir home && chown %s home && cp -a \"$0\" kaptan && chmod -R a+rX"
                        + " kaptan && chmod 755 kaptan/bin/kaptan";
        ExternalCommand.of("sh", "-c", script.formatted(NOBODY), LaunchedCluster.DIST.toString())
                .in(directory)
                .run(TIMEOUT)
                .orThrow();
        succeed(
                "docker context create desktop --docker host="
                        + desktop.dockerHost()
                        + " && docker context use desktop");
        var ports = FreePorts.find(1);
        apiPort = ports.api();
        webPort = ports.state();
    }

    @AfterAll
    static void powerOff() {
        if (desktop != null) {
            run("kaptan reset --force");
            desktop.close();
        }
    }

    @Test
    @Order(1)
    void theFirstTutorialWorksUnchangedAndResetLeavesNothing() throws IOException {
        var before = engineContents();

        var output = succeed(TutorialsIT.scriptOf("getting-started.md") + "echo address=$ADDRESS");

        assertThat(output)
                .contains(
                        "Creating the container",
                        "address=127.0.0.1",
                        "Hello from my own image\n",
                        "/ui/#code=",
                        "Ada was here");
        assertThat(output.lines()).filteredOn("Hello from the guestbook"::equals).hasSize(2);
        assertThat(engineContents()).isEqualTo(before);
        assertThat(directory.resolve("home/.local/share/kaptan/default")).doesNotExist();
        assertThat(Files.readString(directory.resolve("home/.kube/config")))
                .doesNotContain("kaptan");
    }

    @Test
    @Order(2)
    void aStartThatCannotWorkSaysWhy() throws IOException {
        try (var _ = new ServerSocket(apiPort, 1, InetAddress.getLoopbackAddress())) {
            assertThat(fail("kaptan up --port " + apiPort))
                    .contains("port " + apiPort + " is in use");
        }
        assertThat(fail("mkdir -p private && kaptan up --mount private"))
                .contains("cannot see a directory of --mount");
        assertThat(fail("kaptan up --etcd-servers https://127.0.0.1:2379"))
                .contains("not supported for a cluster in a container");
        succeed("tar -cT /dev/null | docker import --platform linux/s390x - foreign:1");
        assertThat(fail("KAPTAN_NODE_IMAGE=foreign:1 kaptan up"))
                .contains("the image foreign:1 is for s390x");
        assertThat(fail("kaptan up --port " + apiPort + " --state-port " + apiPort))
                .contains(String.valueOf(apiPort));
        assertThat(directory.resolve("home/.local/share/kaptan/default/config.yaml"))
                .doesNotExist();
    }

    @Test
    @Order(3)
    void theNextStartCompletesAnInterruptedOneWithItsOptions() {
        succeed(
                """
                mkdir -p %s && echo shared >%1$s/file
                kaptan up --port %d --mount %1$s >/dev/null 2>&1 &
                until docker exec $(docker ps -q) sh -c 'grep -qs [S]upervisorMain /proc/*/cmdline'
                do kill -0 $!; sleep 0.1; done
                kill -9 $!
                """
                        .formatted(sharedSite(), apiPort));

        assertThat(succeed("kaptan up")).doesNotContain("Creating the container");
        assertThat(succeed("kaptan kubectl cluster-info")).contains(":" + apiPort);
    }

    private static Path sharedSite() {
        return desktop.sharedDirectory().resolve("site");
    }

    @Test
    @Order(4)
    void podsSeeASharedDirectoryAndTheNewestImageOfATag() {
        buildImage("first");
        succeed(
                """
                kaptan kubectl apply -f - <<EOF
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      containers: [{name: web, image: "web:1", volumeMounts: [{name: site, mountPath: /var/www/site}]}]
                      volumes: [{name: site, hostPath: {path: %s}}]
                EOF
                kaptan kubectl expose deployment web --type LoadBalancer --port %d --target-port 80
                """
                        .formatted(sharedSite(), webPort));
        awaitOutput(CURL + "localhost:" + webPort + "/site/file", "shared");
        awaitOutput(CURL + "localhost:" + webPort, "first");

        buildImage("second");
        succeed("kaptan kubectl rollout restart deployment/web");
        awaitOutput(CURL + "localhost:" + webPort, "second");

        succeed("kaptan kubectl run foreign --image foreign:1 --image-pull-policy Never");
        awaitOutput(
                "kaptan kubectl get pod foreign -o jsonpath={..message}",
                "Docker's image is for s390x");
    }

    private static void buildImage(String page) {
        succeed(
                """
                docker build -q -t web:1 - <<EOF
                FROM busybox:1.36
                RUN echo %s >/var/www/index.html
                CMD ["httpd", "-f", "-h", "/var/www"]
                EOF
                """
                        .formatted(page));
    }

    @Test
    @Order(5)
    void aServiceGetsATakenPortOnlyWhenItBecomesFree() {
        succeed(
                "kaptan kubectl expose deployment web --name late --type LoadBalancer --port %d --target-port 80"
                        .formatted(webPort));
        awaitOutput("kaptan kubectl events --for service/late", "the Service default/web uses it");
        var address = "kaptan kubectl get service late -o jsonpath={..ip}";
        assertThat(succeed(address)).isEmpty();

        succeed("kaptan kubectl patch service web -p '{\"spec\": {\"type\": \"NodePort\"}}'");
        awaitOutput(address, "127.0.0.1");
        awaitOutput(
                CURL + "localhost:$(kaptan kubectl get service web -o jsonpath={..nodePort})",
                "second");
    }

    @Test
    @Order(6)
    void podsReachAServerOnTheHostsLoopback() throws IOException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    var body = "from the host".getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        try {
            var request =
                    "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | kaptan kubectl exec -i deployment/web --"
                            + " nc -w 5 host.kaptan.internal ";
            awaitOutput(request + server.getAddress().getPort(), "from the host");
        } finally {
            server.stop(0);
        }
    }

    @Test
    @Order(7)
    void commandsReadAndWriteTheHostsFiles() {
        succeed(
                "kaptan kubectl create configmap kept && kaptan kubectl create secret generic"
                        + " kept");
        assertThat(succeed("KAPTAN_PASSPHRASE=only-a-test kaptan backup cluster.backup"))
                .contains(" in cluster.backup ", "includes the cluster's keys");
        succeed(
                "kaptan kubectl delete configmap kept && kaptan down && kaptan restore"
                        + " cluster.backup --force && kaptan up");

        assertThat(succeed("kaptan kubectl get configmap kept -o name")).contains("kept");
        assertThat(succeed("kaptan list")).contains("running", ":" + apiPort);
        assertThat(fail("kaptan image load missing.tar"))
                .contains("missing.tar: it is neither a file nor an image");
        assertThat(fail("kaptan token create"))
                .contains("does not apply to a cluster in a container");
    }

    @Test
    @Order(8)
    void upWorksOnAContainerThatWasStoppedOrIsResuming() {
        var node =
                succeed("docker ps --filter publish=%d --format {{.Names}}".formatted(apiPort))
                        .strip();
        // The other container takes the node's IP address.
        succeed(
                "docker stop %s && docker run -d --rm --name other --network %1$s busybox:1.36 sleep 600"
                        .formatted(node));
        assertThat(succeed("kaptan up")).contains("Kaptan is up");
        awaitOutput(CURL + "localhost:" + webPort, "second");

        succeed("docker rm -f other && docker restart " + node);
        assertThat(succeed("kaptan up")).contains("already running");
    }

    @Test
    @Order(9)
    void afterAPowerLossTheClusterReturnsByItself() {
        succeed("kaptan kubectl create configmap acknowledged");
        desktop.powerOff();
        assertThat(fail("kaptan status")).contains("is not responding", "start Docker");
        assertThat(succeed("kaptan list")).contains("stopped");

        desktop.powerOn();

        awaitOutput(CURL + "localhost:" + webPort, "second");
        succeed("kaptan kubectl get configmap acknowledged && kaptan status");
    }

    @Test
    @Order(10)
    void aDualStackClusterPublishesAPodOfItsSecondNode() {
        succeed(
                """
                kaptan reset --force
                kaptan up --port %d --nodes 2 --ip-family dual
                kaptan kubectl run box --image=busybox:1.36 --overrides='{"spec": {"nodeName": "node-2"}}' -- httpd -f
                kaptan kubectl expose pod box --type=LoadBalancer --port=%d --target-port=80 \\
                    --overrides='{"spec": {"ipFamilyPolicy": "RequireDualStack", "ipFamilies": ["IPv6", "IPv4"]}}'
                """
                        .formatted(apiPort, webPort));

        awaitOutput(CURL + "localhost:" + webPort + "/etc/hosts", "fd00:");
        var address = succeed("kaptan kubectl get service box -o jsonpath={.spec.clusterIP}");
        awaitOutput(
                "kaptan kubectl exec box -- wget -qO- 'http://[%s]:%d/etc/hosts'"
                        .formatted(address, webPort),
                "localhost");
    }

    private static String engineContents() {
        return succeed("docker ps -aq && docker volume ls -q && docker network ls -q");
    }

    private static void awaitOutput(String script, String text) {
        TestCluster.eventually(
                script, SOON, () -> run(script).all(), output -> output.contains(text));
    }

    private static String succeed(String script) {
        return run(script).orThrow();
    }

    /** Returns the message of a command that must fail with one line. */
    private static String fail(String script) {
        var result = run(script);
        assertThat(result.exitCode()).as(result.all()).isOne();
        assertThat(result.errors().lines()).singleElement().asString().startsWith("kaptan: ");
        return result.errors();
    }

    private static ExternalCommand.Result run(String script) {
        var home = directory.resolve("home");
        return ExternalCommand.of(
                        "setpriv",
                        "--reuid",
                        NOBODY,
                        "--regid",
                        NOBODY,
                        "--clear-groups",
                        "env",
                        "-i",
                        "HOME=" + home,
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "KAPTAN_NODE_IMAGE="
                                + (SimulatedDesktop.isPrepared()
                                        ? SimulatedDesktop.NODE_IMAGE
                                        : ""),
                        "PATH=" + directory.resolve("kaptan/bin") + ":" + System.getenv("PATH"),
                        "bash",
                        "-euo",
                        "pipefail",
                        "-c",
                        script)
                .in(home)
                .run(TIMEOUT);
    }
}
