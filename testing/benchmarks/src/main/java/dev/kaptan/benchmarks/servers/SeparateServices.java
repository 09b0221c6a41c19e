package dev.kaptan.benchmarks.servers;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.process.ProcessUsage;
import dev.kaptan.benchmarks.process.ServiceImage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Kaptan's store, API server, controllers and scheduler in a JVM each, as the service image starts
 * them for the chart.
 *
 * @param host starts the processes, with the keys in its directory of certificates
 * @param onEtcd whether one member of etcd replaces the store
 */
record SeparateServices(ServiceImage image, UpstreamServer host, boolean onEtcd)
        implements ServerUnderTest {

    @Override
    public ApiServerEndpoint start() throws IOException, InterruptedException {
        if (!Files.exists(host.certificates())) {
            createKeys();
        }
        launch(
                "gateway.GatewayApplication",
                Stream.concat(
                        onEtcd
                                ? Stream.of("gateway.store.endpoints=" + host.startEtcd())
                                : startStore(),
                        Stream.of(
                                "gateway.listen=127.0.0.1:" + host.port(),
                                "gateway.encryption-provider-config=" + key("encryption.yaml"),
                                "gateway.tls.certificate=" + key("apiserver.crt"),
                                "gateway.tls.key=" + key("apiserver.key"),
                                "gateway.tls.client-ca=" + key("ca.crt"),
                                "gateway.service-account.signing-key=" + key("sa.key"))));
        var endpoint = host.awaitReady();
        launch(
                "controller.ControllerApplication",
                Stream.of(
                        "client.kubeconfig=" + key("../controller-manager.conf"),
                        "controller.root-ca=" + key("ca.crt"),
                        "controller.cluster-cidr="
                                + SimulatedNodes.podRange(SimulatedNodes.MAX_NODES)));
        launch(
                "scheduler.SchedulerApplication",
                Stream.of("client.kubeconfig=" + key("../scheduler.conf")));
        return endpoint;
    }

    private void createKeys() throws IOException, InterruptedException {
        var server = "https://127.0.0.1:" + host.port();
        LocalCommandRunner.run(
                image.command(
                        List.of(
                                "dev.kaptan.cli.Main",
                                "pki",
                                "--out=" + host.certificates(),
                                "--server=" + server,
                                "--internal-server=" + server,
                                "--host=127.0.0.1")));
    }

    /** Returns the gateway's properties for the store. */
    private Stream<String> startStore() throws IOException {
        var address = "127.0.0.1:" + (host.port() + 1);
        launch(
                "state.StateApplication",
                Stream.of(
                        "state.listen=" + address,
                        "state.data-dir=" + host.directory().resolve("state"),
                        "state.tls.certificate=" + key("etcd/server.crt"),
                        "state.tls.key=" + key("etcd/server.key"),
                        "state.tls.client-ca=" + key("etcd/ca.crt")));
        return Stream.of(
                "gateway.store.endpoints=https://" + address,
                "gateway.store.ca=" + key("etcd/ca.crt"),
                "gateway.store.certificate=" + key("apiserver-etcd-client.crt"),
                "gateway.store.key=" + key("apiserver-etcd-client.key"));
    }

    private Path key(String name) {
        return host.certificates().resolve("pki").resolve(name);
    }

    private void launch(String application, Stream<String> properties) throws IOException {
        var arguments =
                Stream.concat(
                        Stream.of("dev.kaptan." + application, "--server.port=0"),
                        properties.map("--kaptan."::concat));
        host.launch(application, image.command(arguments.toList()));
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
