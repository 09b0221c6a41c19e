package dev.kaptan.benchmarks.servers;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Kaptan's API server, controllers and scheduler in a JVM each, on one member of etcd.
 *
 * @param host starts etcd and the services, instead of kube-apiserver
 * @param certificates a Kaptan data directory that was created for the API server's port
 */
record SeparateServices(UpstreamServer host, Path certificates) implements ServerUnderTest {

    @Override
    public ApiServerEndpoint start() throws IOException, InterruptedException {
        var pki = certificates.resolve("pki");
        launch(
                "gateway.GatewayApplication",
                "--kaptan.gateway.listen=127.0.0.1:" + host.port(),
                "--kaptan.gateway.store.endpoints=" + host.startEtcd(),
                "--kaptan.gateway.tls.certificate=" + pki.resolve("apiserver.crt"),
                "--kaptan.gateway.tls.key=" + pki.resolve("apiserver.key"),
                "--kaptan.gateway.tls.client-ca=" + pki.resolve("ca.crt"),
                "--kaptan.gateway.service-account.signing-key=" + pki.resolve("sa.key"));
        var endpoint = host.awaitReady();
        launch(
                "controller.ControllerApplication",
                "--server.port=0",
                "--kaptan.client.kubeconfig=" + certificates.resolve("controller-manager.conf"),
                "--kaptan.controller.root-ca=" + pki.resolve("ca.crt"),
                "--kaptan.controller.cluster-cidr="
                        + SimulatedNodes.podRange(SimulatedNodes.MAX_NODES));
        launch(
                "scheduler.SchedulerApplication",
                "--server.port=0",
                "--kaptan.client.kubeconfig=" + certificates.resolve("scheduler.conf"));
        return endpoint;
    }

    private void launch(String application, String... properties) throws IOException {
        var options =
                Stream.of(
                        "-Xmx2g",
                        "-XX:+UseCompactObjectHeaders",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "--class-path=cli/target/kaptan/lib/*",
                        "dev.kaptan." + application);
        host.launch(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                Stream.concat(options, Stream.of(properties)).toArray(String[]::new));
    }

    @Override
    public void stop() throws InterruptedException {
        host.stop();
    }

    @Override
    public void reset() throws IOException, InterruptedException {
        host.reset();
    }

    @Override
    public List<ProcessUsage> processes() {
        return host.processes();
    }
}
