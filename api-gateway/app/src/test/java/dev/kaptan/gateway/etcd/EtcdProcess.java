package dev.kaptan.gateway.etcd;

import dev.kaptan.gateway.TestPki;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs a real etcd on loopback: the one on the PATH, or the 3.5 that {@code
 * tools/install-test-tools} unpacks.
 */
public final class EtcdProcess implements AutoCloseable {

    private final Path binary;
    private final Path data;
    private final List<String> tls;
    private final int clientPort = FreePort.any();
    private final int peerPort = FreePort.any();
    private Process process;

    EtcdProcess(Path data) throws IOException {
        this(onPath().orElseThrow(), data, List.of());
    }

    /**
     * @param tls the TLS flags, or none for plaintext
     */
    private EtcdProcess(Path binary, Path data, List<String> tls) throws IOException {
        this.binary = binary;
        this.data = data;
        this.tls = tls;
        process = start();
    }

    public static EtcdProcess ofVersion35(Path data) throws IOException {
        return new EtcdProcess(version35(), data, List.of());
    }

    /** Starts an etcd that requires no client certificate. */
    static EtcdProcess overTls(Path data, TestPki.Identity server) throws IOException {
        return new EtcdProcess(onPath().orElseThrow(), data, serving(server));
    }

    /** Starts an etcd that requires a client certificate signed by {@code clientCa}. */
    static EtcdProcess overMutualTls(Path data, TestPki.Identity server, Path clientCa)
            throws IOException {
        var tls = new ArrayList<>(serving(server));
        tls.add("--client-cert-auth");
        tls.add("--trusted-ca-file=" + clientCa);
        return new EtcdProcess(onPath().orElseThrow(), data, tls);
    }

    private static List<String> serving(TestPki.Identity server) {
        return List.of("--cert-file=" + server.certificate(), "--key-file=" + server.key());
    }

    static boolean installed() {
        return onPath().isPresent();
    }

    public static boolean version35Installed() {
        return Files.isExecutable(version35());
    }

    private static Path version35() {
        var folder =
                Optional.ofNullable(System.getenv("KAPTAN_ETCD_BIN"))
                        .orElse("/usr/local/lib/kaptan-test/etcd-3.5");
        return Path.of(folder, "etcd");
    }

    private static Optional<Path> onPath() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "etcd"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public EtcdEndpoints endpoints() {
        return new EtcdEndpoints(List.of(uri()), null);
    }

    URI uri() {
        return URI.create((tls.isEmpty() ? "http" : "https") + "://127.0.0.1:" + clientPort);
    }

    /** Kills the process abruptly and restarts it with the same data. */
    void crash() throws IOException, InterruptedException {
        kill();
        restart();
    }

    /** Restarts the process after {@link #kill}. */
    public void restart() throws IOException {
        process = start();
    }

    public void kill() throws InterruptedException {
        process.destroyForcibly();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            throw new IllegalStateException("etcd does not die");
        }
    }

    private Process start() throws IOException {
        var client = uri();
        var peer = "http://127.0.0.1:" + peerPort;
        var words =
                new ArrayList<>(
                        List.of(
                                binary.toString(),
                                "--data-dir=" + data,
                                "--listen-client-urls=" + client,
                                "--advertise-client-urls=" + client,
                                "--listen-peer-urls=" + peer,
                                "--initial-advertise-peer-urls=" + peer,
                                "--initial-cluster=default=" + peer,
                                "--log-level=error"));
        words.addAll(tls);
        var started =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(data.resolveSibling("etcd.log").toFile())
                        .start();
        awaitPort(started);
        return started;
    }

    private void awaitPort(Process started) throws IOException {
        Polling.await("etcd, which logs to " + data.resolveSibling("etcd.log"))
                .failFast("etcd exited", () -> !started.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> new Socket("127.0.0.1", clientPort).close());
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }
}
