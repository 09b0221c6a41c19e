package dev.kaptan.junit;

import dev.kaptan.junit.hook.ClientEnvironment;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Redirects {@code Config.defaultClient()} and {@code ClientBuilder.standard()} of the official
 * client. They read only environment variables, which Java cannot change, so {@code ClientBuilder}
 * is loaded with {@link ClientEnvironment} in place of {@code System.getenv} (ADR 146).
 */
final class OfficialClientRedirect {

    private static final String KUBECONFIG =
            """
            current-context: kaptan
            contexts: [{name: kaptan, context: {cluster: kaptan, user: kaptan}}]
            clusters: [{name: kaptan, cluster: {server: "%s"}}]
            users: [{name: kaptan, user: {}}]
            """;

    private static @Nullable Path kubeconfig;

    private OfficialClientRedirect() {}

    /** Sends new clients to a URL, and returns the action that ends that. */
    static synchronized Runnable to(String url) {
        var failure = ClientPatch.installAll().get(ClientPatch.OFFICIAL);
        if (failure == null && DefaultClientConfig.isOnClassPath(ClientPatch.OFFICIAL.className)) {
            ClientEnvironment.setKubeconfig(write(url));
        }
        return () -> ClientEnvironment.setKubeconfig(null);
    }

    /** The file is replaced in one step, because another thread may be reading it. */
    private static Path write(String url) {
        try {
            var next = Files.createTempFile("kaptan-junit-", ".kubeconfig"); // owner only
            Files.writeString(next, KUBECONFIG.formatted(url));
            if (kubeconfig == null) {
                next.toFile().deleteOnExit();
                kubeconfig = next;
                return next;
            }
            return Files.move(next, kubeconfig, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
