package dev.kaptan.junit;

import dev.kaptan.junit.internal.ClientEnvironment;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * Redirects {@code Config.defaultClient()} and {@code ClientBuilder.standard()} of the official
 * client. They read only environment variables, which Java cannot change, so {@code ClientBuilder}
 * is loaded with {@link ClientEnvironment} in place of {@code System.getenv} (ADR 146).
 */
final class OfficialClientRedirect {

    private static final String BUILDER = "io.kubernetes.client.util.ClientBuilder";
    private static final String SAME_PACKAGE = "io.kubernetes.client.util.Config";
    private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

    private static final String KUBECONFIG =
            """
            current-context: kaptan
            contexts: [{name: kaptan, context: {cluster: kaptan, user: kaptan}}]
            clusters: [{name: kaptan, cluster: {server: "%s"}}]
            users: [{name: kaptan, user: {}}]
            """;

    private static boolean attempted;
    private static boolean installed;
    private static @Nullable Throwable failure;
    private static @Nullable Path kubeconfig;

    private OfficialClientRedirect() {}

    /** Must run before anything loads {@code ClientBuilder}. It changes no behavior yet. */
    static synchronized void install() {
        if (attempted) {
            return;
        }
        attempted = true;
        var loader = OfficialClientRedirect.class.getClassLoader();
        try {
            var neighbor = Class.forName(SAME_PACKAGE, false, loader);
            Class.forName(ClientEnvironment.class.getName(), false, neighbor.getClassLoader());
            MethodHandles.privateLookupIn(neighbor, MethodHandles.lookup())
                    .defineClass(
                            ConstantPool.of(BUILDER, loader)
                                    .redirect(System.class, "getenv", ClientEnvironment.class));
            installed = true;
        } catch (ReflectiveOperationException | IOException | LinkageError e) {
            failure = DefaultClientConfig.isOnClassPath(BUILDER) ? e : null;
        }
    }

    /**
     * Sends new clients to a URL, and returns the action that ends that.
     *
     * @throws IllegalStateException if that is impossible, and they would find a real cluster
     */
    static synchronized Runnable to(String url) {
        install();
        if (installed) {
            ClientEnvironment.setKubeconfig(write(url));
        } else if (failure != null && findsRealCluster()) {
            throw new IllegalStateException(
                    "kaptan-junit cannot keep Config.defaultClient() away from this host's cluster."
                            + " Do not load "
                            + BUILDER
                            + " before JUnit's launcher starts, or in another class loader",
                    failure);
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

    private static boolean findsRealCluster() {
        var home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        var named = System.getenv().getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1);
        return Stream.of(named[0], home + "/.kube/config", SERVICE_ACCOUNT)
                .anyMatch(path -> new File(path).exists());
    }
}
