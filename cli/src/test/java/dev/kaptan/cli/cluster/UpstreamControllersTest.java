package dev.kaptan.cli.cluster;

import dev.kaptan.standalone.pki.ClusterPki;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Tests that upstream's kube-controller-manager, with one ServiceAccount per controller, and
 * kube-scheduler work against Kaptan's API server.
 */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.cli.cluster.UpstreamProcess#installed",
        disabledReason = "needs Kubernetes' programs; tools/install-test-tools installs them")
class UpstreamControllersTest {

    private static final String BIND = "--bind-address=127.0.0.1";

    @TempDir static Path directory;
    private static InProcessCluster cluster;
    private static InMemoryConformanceRun run;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                InProcessCluster.scripted(
                        directory,
                        new ShellScript(),
                        Map.of(),
                        starting -> {
                            starting.startApiServer();
                            startControllersAndScheduler(starting.settings.pki())
                                    .forEach(starting::own);
                            starting.startAgent();
                        });
        run = new InMemoryConformanceRun(cluster, testNames());
    }

    private static List<AutoCloseable> startControllersAndScheduler(ClusterPki pki)
            throws Exception {
        var ports = FreePorts.find(1);
        return List.of(
                UpstreamProcess.start(
                        directory,
                        "kube-controller-manager",
                        List.of(
                                "--kubeconfig=" + pki.kubeconfig("controller-manager.conf"),
                                "--service-account-private-key-file=" + pki.file("sa.key"),
                                "--root-ca-file=" + pki.file("ca.crt"),
                                "--use-service-account-credentials",
                                "--allocate-node-cidrs",
                                "--cluster-cidr=10.244.0.0/16",
                                "--flex-volume-plugin-dir=" + directory.resolve("flex"),
                                "--leader-elect=false",
                                "--secure-port=" + ports.api(),
                                BIND)),
                UpstreamProcess.start(
                        directory,
                        "kube-scheduler",
                        List.of(
                                "--kubeconfig=" + pki.kubeconfig("scheduler.conf"),
                                "--leader-elect=false",
                                "--secure-port=" + ports.state(),
                                BIND)));
    }

    @AfterAll
    static void stop() throws Exception {
        run.close();
        cluster.close();
    }

    static List<String> testNames() {
        return ConformanceTest.testNames().stream()
                .filter(each ->
                        each.startsWith("[sig-apps]")
                                || each.startsWith("[sig-scheduling]")
                                || each.contains("ResourceQuota")
                                || each.contains("Garbage collector")
                                || each.contains("namespace is deleted"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("testNames")
    void passes(String sentence) throws Throwable {
        run.requirePassed(sentence);
    }
}
