package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * kube-apiserver with one etcd member, both with default settings. It connects to etcd without TLS
 * and runs without controllers, scheduler or node.
 */
final class UpstreamServer implements ServerUnderTest {

    private static final int STOP_SECONDS = 10;

    private final Path apiServer;
    private final Path etcd;
    private final Path certificates;
    private final Path directory;
    private final int port;
    private final List<Process> running = new ArrayList<>();

    /**
     * Describes the server without starting it.
     *
     * @param certificates a Kaptan data directory whose keys are reused, so that TLS costs the same
     *     on both servers
     * @param port the API port; etcd uses the next two
     */
    UpstreamServer(Path apiServer, Path etcd, Path certificates, Path directory, int port) {
        this.apiServer = apiServer;
        this.etcd = etcd;
        this.certificates = certificates;
        this.directory = directory;
        this.port = port;
    }

    @Override
    public ApiServerEndpoint start() throws IOException, InterruptedException {
        launch(apiServer, apiServerOptions(certificates, startEtcd(), "127.0.0.1", port));
        return awaitReady();
    }

    /** Returns its URL. */
    String startEtcd() throws IOException {
        String store = "http://127.0.0.1:" + (port + 1);
        String peer = "http://127.0.0.1:" + (port + 2);
        launch(
                etcd,
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=" + store,
                "--advertise-client-urls=" + store,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        return store;
    }

    ApiServerEndpoint awaitReady() throws IOException, InterruptedException {
        var endpoint = ApiServerEndpoint.of(port, certificates.resolve("kubeconfig"));
        endpoint.await("/readyz");
        endpoint.await("/api/v1/namespaces/default");
        return endpoint;
    }

    static String[] apiServerOptions(Path certificates, String store, String address, int port) {
        Path pki = certificates.resolve("pki");
        return new String[] {
            "--etcd-servers=" + store,
            "--bind-address=" + address,
            "--advertise-address=" + address,
            "--endpoint-reconciler-type=none",
            "--kubelet-preferred-address-types=InternalIP",
            "--secure-port=" + port,
            "--tls-cert-file=" + pki.resolve("apiserver.crt"),
            "--tls-private-key-file=" + pki.resolve("apiserver.key"),
            "--client-ca-file=" + pki.resolve("ca.crt"),
            "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
            "--service-account-key-file=" + pki.resolve("sa.pub"),
            "--service-account-signing-key-file=" + pki.resolve("sa.key"),
            "--service-cluster-ip-range=10.96.0.0/16",
            "--authorization-mode=Node,RBAC"
        };
    }

    int port() {
        return port;
    }

    Path certificates() {
        return certificates;
    }

    Path directory() {
        return directory;
    }

    /** Starts a program that stops with the server. */
    void launch(Path program, String... options) throws IOException {
        var args = new ArrayList<>(List.of(program.toString()));
        args.addAll(List.of(options));
        launch(program.getFileName().toString(), args);
    }

    /** Like the other method, with the name of the command's log. */
    void launch(String name, List<String> args) throws IOException {
        var log = Files.createDirectories(directory).resolve(name + ".log").toFile();
        running.add(
                new ProcessBuilder(args)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                        .start());
    }

    @Override
    public void stop() throws InterruptedException {
        while (!running.isEmpty()) {
            Process last = running.removeLast();
            last.destroy();
            if (!last.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                last.destroyForcibly().waitFor();
            }
        }
    }

    @Override
    public void reset() throws IOException, InterruptedException {
        stop();
        DirectoryDeleter.delete(directory);
    }

    @Override
    public List<ProcessUsage> processes() {
        return running.stream().map(process -> new ProcessUsage(process.pid())).toList();
    }
}
