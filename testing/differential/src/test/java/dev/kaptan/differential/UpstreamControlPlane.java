package dev.kaptan.differential;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.service.GuardedProcess;
import dev.kaptan.testing.FreePort;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Upstream's etcd and kube-apiserver on loopback, from {@code bin/} of the directory that {@code
 * KAPTAN_KUBERNETES} names, or else as {@code tools/install-test-tools} installs them.
 */
public final class UpstreamControlPlane implements AutoCloseable {
    /** The Service ranges of both servers. The recordings are those of the default. */
    public static final String SERVICE_RANGES =
            System.getProperty("kaptan.service-ranges", "10.96.0.0/16");

    private static final String TOKEN = "administrator";
    private static final Path ETCD = installed("KAPTAN_ETCD_BIN", "etcd-3.5").resolve("etcd");
    private static final Path BINARIES =
            installed("KAPTAN_KUBERNETES", "kubernetes").resolve("bin");

    private static @Nullable KubernetesRelease release;

    private final Deque<GuardedProcess> processes = new ArrayDeque<>();
    private final Path directory;
    private final int port = FreePort.any();
    private final ApiClient client = new ApiClient("https://127.0.0.1:" + port, TOKEN);

    private UpstreamControlPlane(Path directory) {
        this.directory = directory;
    }

    /** Returns the directory of a program that {@code tools/install-test-tools} installs. */
    public static Path installed(String variable, String folder) {
        return Path.of(
                System.getenv().getOrDefault(variable, "/usr/local/lib/kaptan-test/" + folder));
    }

    /** Returns one of upstream's programs, and skips the test if it is not installed. */
    public static Path binary(String name) {
        return assumeInstalled(BINARIES.resolve(name));
    }

    /** Returns the release of upstream's programs, and skips the test if they are not installed. */
    public static synchronized KubernetesRelease release() {
        if (release == null) {
            var command = new ProcessBuilder(binary("kube-apiserver").toString(), "--version");
            try (var output = command.start().inputReader()) {
                release =
                        KubernetesRelease.parse(
                                output.readLine().replaceFirst(".* (v[\\d.]+).*", "$1"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return release;
    }

    private static Path assumeInstalled(Path program) {
        assumeThat(program).as("tools/install-test-tools has installed it").isExecutable();
        return program;
    }

    /**
     * Starts the API server without controllers, and waits until it is ready.
     *
     * @param directory an empty directory for data and logs
     */
    public static UpstreamControlPlane start(Path directory)
            throws IOException, GeneralSecurityException {
        return start(directory, SERVICE_RANGES);
    }

    /** Like {@link #start(Path)}, with a value for {@code --service-cluster-ip-range}. */
    public static UpstreamControlPlane start(Path directory, String serviceRanges)
            throws IOException, GeneralSecurityException {
        var upstream = new UpstreamControlPlane(directory);
        try {
            upstream.startApiServer(upstream.startEtcd(), serviceRanges);
            return upstream;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            upstream.close();
            throw e;
        }
    }

    private String startEtcd() throws IOException {
        var url = "http://127.0.0.1:" + FreePort.any();
        launch(
                assumeInstalled(ETCD),
                List.of(
                        "--data-dir=etcd",
                        "--unsafe-no-fsync",
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=http://127.0.0.1:0"));
        return url;
    }

    private void startApiServer(String etcd, String serviceRanges)
            throws IOException, GeneralSecurityException {
        Files.writeString(
                directory.resolve("tokens.csv"), TOKEN + ",kubernetes-admin,,system:masters\n");
        launch(
                binary("kube-apiserver"),
                apiServerFlags(
                        directory,
                        port,
                        "--etcd-servers=" + etcd,
                        "--service-cluster-ip-range=" + serviceRanges,
                        "--advertise-address="
                                + (serviceRanges.startsWith("fd") ? "::1" : "127.0.0.1"),
                        "--cert-dir=certs",
                        "--token-auth-file=tokens.csv"));
        awaitReady(client);
    }

    /**
     * Writes the signing key, and returns the flags that the recordings depend on, followed by the
     * others. The server must run in the directory.
     */
    static List<String> apiServerFlags(Path directory, int port, String... others)
            throws IOException, GeneralSecurityException {
        Files.writeString(directory.resolve("sa.key"), newSigningKey());
        var common =
                Stream.of(
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--endpoint-reconciler-type=none",
                        "--secure-port=" + port,
                        "--authorization-mode=Node,RBAC",
                        "--allow-privileged",
                        "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                        "--service-account-key-file=sa.key",
                        "--service-account-signing-key-file=sa.key",
                        "--service-cluster-ip-range=10.96.0.0/16");
        return Stream.concat(common, Stream.of(others)).toList();
    }

    static void awaitReady(ApiClient client) {
        client.awaitSuccess("/readyz");
        client.awaitSuccess("/api/v1/namespaces/default/services/kubernetes");
    }

    private static String newSigningKey() throws GeneralSecurityException {
        var key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate();
        return "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(key.getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
    }

    /**
     * Starts {@code kube-controller-manager} or {@code kube-scheduler} as the administrator,
     * without leader election and client rate limits.
     *
     * @param flags may refer to {@code sa.key} and {@code certs/apiserver.crt}
     */
    public void startComponent(String name, String... flags) throws IOException {
        var kubeconfig = directory.resolve(name + ".conf");
        Files.writeString(
                kubeconfig,
                """
                apiVersion: v1
                kind: Config
                clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}]
                users: [{name: u, user: {token: %s}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """
                        .formatted(port, TOKEN));
        var common =
                Stream.of(
                        "--kubeconfig=" + kubeconfig,
                        "--leader-elect=false",
                        "--secure-port=0",
                        "--kube-api-qps=2000",
                        "--kube-api-burst=2000");
        launch(binary(name), Stream.concat(common, Stream.of(flags)).toList());
    }

    private void launch(Path program, List<String> flags) throws IOException {
        var command = Stream.concat(Stream.of(program.toString()), flags.stream()).toList();
        processes.push(
                GuardedProcess.start(
                        new ProcessBuilder(command)
                                .directory(directory.toFile())
                                .redirectErrorStream(true)
                                .redirectOutput(
                                        directory
                                                .resolve(program.getFileName() + ".log")
                                                .toFile())));
    }

    public ApiClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        for (var guarded : processes) {
            guarded.process().destroyForcibly().onExit().join();
            guarded.close();
        }
    }
}
