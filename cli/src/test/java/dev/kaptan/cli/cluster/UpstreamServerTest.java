package dev.kaptan.cli.cluster;

import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.store.StoreComponent;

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
 * Tests that Kaptan's controllers, scheduler and node agent work against upstream's kube-apiserver,
 * with the permissions of upstream's default roles. The store is Kaptan's.
 */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.cli.cluster.UpstreamProcess#installed",
        disabledReason = "needs Kubernetes' programs; tools/install-test-tools installs them")
class UpstreamServerTest {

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
                            starting.components.start(StoreComponent.NAME);
                            starting.own(server(starting.settings));
                            starting.awaitApiServer();
                            starting.startSeparateServices();
                        });
        run = new InMemoryConformanceRun(cluster, testNames());
    }

    private static AutoCloseable server(ServiceSettings settings) throws Exception {
        var options = settings.options();
        var pki = settings.pki();
        return UpstreamProcess.start(
                directory,
                "kube-apiserver",
                List.of(
                        "--etcd-servers=https://127.0.0.1:"
                                + options.storeMembers().getFirst().port(),
                        "--etcd-cafile=" + pki.file("etcd/ca.crt"),
                        "--etcd-certfile=" + pki.file("apiserver-etcd-client.crt"),
                        "--etcd-keyfile=" + pki.file("apiserver-etcd-client.key"),
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--endpoint-reconciler-type=none",
                        "--secure-port=" + options.port(),
                        "--tls-cert-file=" + pki.file("apiserver.crt"),
                        "--tls-private-key-file=" + pki.file("apiserver.key"),
                        "--client-ca-file=" + pki.file("ca.crt"),
                        "--kubelet-certificate-authority=" + pki.file("ca.crt"),
                        "--kubelet-client-certificate=" + pki.file("apiserver-kubelet-client.crt"),
                        "--kubelet-client-key=" + pki.file("apiserver-kubelet-client.key"),
                        "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                        "--service-account-key-file=" + pki.file("sa.pub"),
                        "--service-account-signing-key-file=" + pki.file("sa.key"),
                        "--service-cluster-ip-range=" + options.services().services(),
                        "--authorization-mode=Node,RBAC",
                        "--enable-admission-plugins=NodeRestriction"));
    }

    @AfterAll
    static void stop() throws Exception {
        run.close();
        cluster.close();
    }

    static List<String> testNames() {
        return UpstreamControllersTest.testNames();
    }

    @ParameterizedTest
    @MethodSource("testNames")
    void passes(String sentence) throws Throwable {
        run.requirePassed(sentence);
    }
}
