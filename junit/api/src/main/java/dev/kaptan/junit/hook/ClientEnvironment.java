package dev.kaptan.junit.hook;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/** The environment variables as the official client's {@code ClientBuilder} sees them. */
public final class ClientEnvironment {

    private static volatile @Nullable Path kubeconfig;

    /** Whether this thread has read the real environment for the client that it builds next. */
    static final ThreadLocal<Boolean> CONSULTED = ThreadLocal.withInitial(() -> false);

    private ClientEnvironment() {}

    /** Replaces {@code KUBECONFIG}, or with null restores the real environment. */
    public static void setKubeconfig(@Nullable Path file) {
        kubeconfig = file;
    }

    /** Called in place of {@link System#getenv(String)}. */
    public static @Nullable String getenv(String name) {
        var file = kubeconfig;
        CONSULTED.set(file == null);
        if (file != null && name.startsWith("KUBERNETES_SERVICE_")) {
            // Outside a Pod, ClientBuilder.cluster() throws the same type, and callers fall back.
            throw new IllegalStateException(
                    "kaptan-junit hides the cluster of this Pod. Use the injected ApiClient, or"
                            + " Config.defaultClient()");
        }
        return file != null && name.equals("KUBECONFIG") ? file.toString() : System.getenv(name);
    }
}
