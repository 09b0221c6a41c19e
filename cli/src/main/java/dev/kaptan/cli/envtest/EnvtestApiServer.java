package dev.kaptan.cli.envtest;

import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.cluster.ClusterBuilder;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.SimulatedNodesComponent;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.cluster.memory.AdvanceableClock;
import dev.kaptan.cluster.memory.InMemoryBackend;
import dev.kaptan.cluster.memory.Instrumentation;

import java.io.UncheckedIOException;
import java.util.stream.Stream;

/**
 * The {@code kube-apiserver} of an envtest folder: an in-memory API server with TLS, client
 * certificates and ServiceAccount tokens.
 */
public final class EnvtestApiServer {

    /** Selects the components: {@code true} for all with one simulated node, or their names. */
    static final String CONTROLLERS = "KAPTAN_ENVTEST_CONTROLLERS";

    private EnvtestApiServer() {}

    public static void main(String[] args) throws InterruptedException {
        try {
            start(
                    ApiServerFlags.parse(args),
                    components(System.getenv().getOrDefault(CONTROLLERS, "")));
        } catch (IllegalArgumentException | UncheckedIOException | StartupException e) {
            System.err.println("kube-apiserver (Kaptan): " + e.getMessage());
            System.exit(1);
        }
        Thread.currentThread().join();
    }

    private static ClusterBuilder components(String names) {
        var builder = KaptanCluster.builder();
        var enabled = Stream.of(names.split(",")).map(String::strip).toList();
        if (names.equals("true") || enabled.contains(SimulatedNodesComponent.NAME)) {
            builder.simulatedNodes(1);
        }
        return switch (names) {
            case "true" -> builder;
            case "", "false" -> builder.enableOnly();
            default -> builder.enableOnly(enabled);
        };
    }

    private static void start(ApiServerFlags flags, ClusterBuilder components) {
        if (!flags.unsupported.isEmpty()) {
            System.err.println(
                    "kube-apiserver (Kaptan): ignoring unsupported flags: "
                            + String.join(" ", flags.unsupported));
        }
        var listener =
                HttpListener.https(
                        new ListenAddress(flags.bindAddress, flags.securePort), flags.tls());
        var backend =
                new InMemoryBackend(new AdvanceableClock(), flags::settings, Instrumentation.NONE);
        components.backend(backend).start();
        listener.start(backend.handler(flags.clientCertificates(), flags.anonymous));
    }
}
