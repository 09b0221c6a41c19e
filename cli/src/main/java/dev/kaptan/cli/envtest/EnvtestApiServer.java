package dev.kaptan.cli.envtest;

import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.testcluster.TestCluster;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/**
 * The {@code kube-apiserver} of an envtest folder: an in-memory API server with TLS, client
 * certificates and ServiceAccount tokens.
 */
public final class EnvtestApiServer {

    /** The environment variable that adds the controllers, the scheduler and one simulated node. */
    static final String CONTROLLERS = "KAPTAN_ENVTEST_CONTROLLERS";

    private EnvtestApiServer() {}

    public static void main(String[] args) throws InterruptedException {
        try {
            start(ApiServerFlags.parse(args), wantsControllers());
        } catch (IllegalArgumentException | UncheckedIOException e) {
            System.err.println("kube-apiserver (Kaptan): " + e.getMessage());
            System.exit(1);
        }
        Thread.currentThread().join();
    }

    private static boolean wantsControllers() {
        var value = System.getenv().getOrDefault(CONTROLLERS, "");
        if (!List.of("", "true", "false").contains(value)) {
            throw new IllegalArgumentException(
                    CONTROLLERS + " must be true or false, not '" + value + "'");
        }
        return value.equals("true");
    }

    private static void start(ApiServerFlags flags, boolean controllers) {
        if (!flags.unsupported.isEmpty()) {
            System.err.println(
                    "kube-apiserver (Kaptan): ignoring unsupported flags: "
                            + String.join(" ", flags.unsupported));
        }
        var listener =
                HttpListener.https(
                        new ListenAddress(flags.bindAddress, flags.securePort), flags.tls());
        var cluster = new TestCluster(flags::settings);
        if (controllers) {
            cluster.enableComponents(1, Set.of());
        }
        listener.start(cluster.handler(flags.clientCertificates(), flags.anonymous));
    }
}
