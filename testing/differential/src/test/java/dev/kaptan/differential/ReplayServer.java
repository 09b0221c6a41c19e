package dev.kaptan.differential;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.gateway.TestPki;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.testing.FreePort;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The API server on which recordings are replayed. If {@code KAPTAN_DIST} names a build, it is that
 * of the build's {@code kaptan envtest}. Otherwise it runs in this JVM.
 */
public final class ReplayServer implements AutoCloseable {
    private static final int STOP_SECONDS = 30;

    private final ApiClient client;
    private final Runnable stop;

    private ReplayServer(ApiClient client, Runnable stop) {
        this.client = client;
        this.stop = stop;
    }

    /**
     * Starts the API server without controllers, and waits until it is ready.
     *
     * @param directory an empty directory for programs and keys
     */
    public static ReplayServer start(KubernetesRelease release, Path directory)
            throws IOException, GeneralSecurityException, InterruptedException {
        var distribution = System.getenv().getOrDefault("KAPTAN_DIST", "");
        if (distribution.isEmpty()) {
            var kaptan = new KaptanControlPlane(release);
            return new ReplayServer(kaptan.client(), kaptan::close);
        }
        return launch(writeApiServer(Path.of(distribution), release, directory), directory);
    }

    /** A relative distribution is below the repository's root, and tests run in their module. */
    private static Path writeApiServer(Path distribution, KubernetesRelease release, Path directory)
            throws IOException, InterruptedException {
        var root = Path.of("../..").toAbsolutePath().normalize();
        var builder =
                new ProcessBuilder(
                                root.resolve("kaptan").toString(),
                                "envtest",
                                "use",
                                release + ".x",
                                "--directory=" + directory)
                        .redirectError(Redirect.INHERIT);
        builder.environment().put("KAPTAN_DIST", root.resolve(distribution).toString());
        var envtest = builder.start();
        var folder = new String(envtest.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (envtest.waitFor() != 0) {
            throw new IOException("kaptan envtest of " + distribution + " failed: " + folder);
        }
        return Path.of(folder.strip(), "kube-apiserver");
    }

    /** That server has no token file, so the administrator has a client certificate. */
    private static ReplayServer launch(Path program, Path directory)
            throws IOException, GeneralSecurityException {
        var pki = TestPki.in(directory, "ca");
        var serving = pki.server("apiserver");
        var administrator = pki.client("O=system:masters,CN=kubernetes-admin");
        int port = FreePort.any();
        var command = new ArrayList<>(List.of(program.toString()));
        command.addAll(
                UpstreamControlPlane.apiServerFlags(
                        directory,
                        port,
                        "--tls-cert-file=" + serving.certificate(),
                        "--tls-private-key-file=" + serving.key(),
                        "--client-ca-file=" + pki.authorityFile()));
        var tls =
                PemFiles.clientContext(
                        administrator.certificate(), administrator.key(), pki.authorityFile());
        var client = new ApiClient("https://127.0.0.1:" + port, "", tls);
        var process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        Thread.ofPlatform()
                .daemon()
                .start(() -> process.inputReader().lines().forEach(System.err::println));
        var server = new ReplayServer(client, () -> stop(client, process.toHandle()));
        try {
            UpstreamControlPlane.awaitReady(client);
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /** Lets the process run its shutdown hooks, in which an agent may write its results. */
    private static void stop(ApiClient client, ProcessHandle process) {
        client.close();
        process.destroy();
        process.onExit()
                .completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
    }

    public ApiClient client() {
        return client;
    }

    @Override
    public void close() {
        stop.run();
    }
}
