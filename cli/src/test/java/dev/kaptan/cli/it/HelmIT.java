package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Installs the Helm chart as users do, on Kaptan and on Kubernetes. */
@Tag("nightly")
@NeedsEngine
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#helmInstalled",
        disabledReason = "needs helm 3 or newer; tools/install-test-tools installs it")
class HelmIT {

    private static final Duration LONG = Duration.ofMinutes(15);
    private static final String NEXT_IMAGE = "kaptan:next";

    /** The node's address in {@code testing/upstream/run}. */
    private static final String NODE = "10.87.0.1";

    @TempDir Path directory;

    @BeforeAll
    static void buildImages() {
        HelmRelease.buildImage("600");
        LaunchedCluster.docker("tag", HelmRelease.IMAGE, NEXT_IMAGE);
    }

    @AfterAll
    static void removeImages() {
        LaunchedCluster.docker("rmi", "-f", HelmRelease.IMAGE, NEXT_IMAGE);
    }

    @Test
    void onKaptanAnUpgradeOfTheDefaultReplicasLosesNoWrite() throws Exception {
        try (var outer = LaunchedCluster.up(1)) {
            var release = new HelmRelease(outer.kubeconfig(), "inner");
            release.deploy("install");
            var inner = release.inner(directory, release.serviceUrl());
            inner.runsADeployment("web");

            release.upgradeLosesNoWrite(inner, NEXT_IMAGE);
        }
    }

    @Test
    void onKubernetesAHostJoinsAndAnUpgradeOfTheDefaultReplicasLosesNoWrite() throws Exception {
        var upstream = directory.resolve("upstream");
        try (var worker = new SimulatedHost("worker", "198.51.100.2", directory.resolve("w"))) {
            run(
                    "env",
                    "KAPTAN_OWNER=" + ProcessHandle.current().pid(),
                    "testing/upstream/run",
                    "start",
                    upstream.toString(),
                    HelmRelease.IMAGE,
                    NEXT_IMAGE);
            var release = new HelmRelease(upstream.resolve("super-admin.conf"), "inner");
            var server = "https://" + NODE + ":6443";
            var notes =
                    release.deploy(
                            "install",
                            "--set=simulatedNodes.count=0,join.address=%1$s,gateway.service.externalIPs={%1$s}"
                                    .formatted(NODE),
                            "--set=server=" + server);
            var inner = release.inner(directory, server);

            connect(worker, Files.readString(upstream.resolve("pid")).strip());
            join(worker, notes, inner);
            inner.runsADeployment("web");
            inner.kubectl("expose", "deployment/web", "--port=80");
            var service = inner.kubectl("get", "service/web", "-o", "jsonpath={.spec.clusterIP}");
            TestCluster.eventually(
                    "the Service responds",
                    LONG,
                    () -> worker.httpGet(service).contains("Hello from web-"));
            assertThat(inner.kubectl("logs", "--selector=app=web")).contains("GET /");

            release.upgradeLosesNoWrite(inner, NEXT_IMAGE);
            inner.runsADeployment("after");
        } finally {
            run("testing/upstream/run", "stop", upstream.toString());
        }
    }

    private static void connect(SimulatedHost worker, String node) {
        worker.shell(
                """
                ip link add lan type veth peer name worker netns %1$s
                nsenter --net --target %1$s sh -ec 'ip address add 198.51.100.254/24 dev worker; ip link set worker up'
                ip address add %2$s/24 dev lan
                """
                        .formatted(node, worker.address()));
        worker.reconnect();
    }

    /** Runs the command of the chart's notes, and then the one that it prints. */
    private static void join(SimulatedHost worker, String notes, HelmRelease.Inner inner) {
        var create =
                notes.lines().filter(line -> line.contains("token create")).findAny().orElseThrow();
        var printed =
                worker.shell(
                        "./"
                                + create.strip()
                                        .replace(
                                                "~/kaptan.kubeconfig",
                                                inner.kubeconfig().toString()));
        worker.tryJoin(printed, NODE, "--engine=embedded", "--no-autostart").orThrow();
    }

    @Test
    void theStoreCanBePostgresqlOrAnExternalEtcd() throws IOException {
        try (var outer = LaunchedCluster.up(1)) {
            var release = new HelmRelease(outer.kubeconfig(), "inner");
            outer.get(
                    "run",
                    "database",
                    "--image=postgres:16",
                    "--port=5432",
                    "--expose",
                    "--env=POSTGRES_USER=kaptan",
                    "--env=POSTGRES_PASSWORD=p");
            release.kubectl("create", "secret", "generic", "database", "--from-literal=password=p");
            release.deploy(
                    "install",
                    HelmRelease.ONE_REPLICA,
                    "--set=simulatedNodes.count=0,state.postgresql.secretName=database",
                    "--set=state.postgresql.url=jdbc:postgresql://database.default:5432/kaptan");
            release.inner(directory, release.serviceUrl()).kubectl("create", "configmap", "kept");
            assertThat(release.kubectl("get", "persistentvolumeclaims", "-o", "name")).isEmpty();
            release.kubectl("delete", "pod/inner-state-0");

            // To another release, this store is an etcd that requires a client certificate.
            release.kubectl(
                    "create",
                    "secret",
                    "generic",
                    "etcd",
                    "--from-literal=ca.crt=" + release.key("gateway", "etcd-ca.crt"),
                    "--from-literal=tls.crt=" + release.key("gateway", "apiserver-etcd-client.crt"),
                    "--from-literal=tls.key="
                            + release.key("gateway", "apiserver-etcd-client.key"));
            var second = new HelmRelease(outer.kubeconfig(), "second");
            second.deploy(
                    "install",
                    HelmRelease.ONE_REPLICA,
                    "--set=simulatedNodes.count=0,externalEtcd.secretName=etcd",
                    "--set=externalEtcd.endpoints={https://inner-state-0.inner-state.inside.svc:2379}");

            assertThat(second.kubectl("get", "statefulsets", "-o", "name"))
                    .doesNotContain("second");
            assertThat(second.inner(directory, second.serviceUrl()).kubectl("get", "configmaps"))
                    .contains("kept");
        }
    }

    private static String run(String... command) {
        return ExternalCommand.of(command).in(LaunchedCluster.ROOT).run(LONG).orThrow();
    }
}
