package dev.kaptan.cli.envtest;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.cluster.ClusterBuilder;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.SimulatedNodesComponent;
import dev.kaptan.cluster.memory.AdvanceableClock;
import dev.kaptan.cluster.memory.InMemoryBackend;
import dev.kaptan.cluster.memory.Instrumentation;
import dev.kaptan.gateway.node.ExtensionServerProxy;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.service.concurrent.Futures;
import dev.kaptan.standalone.platform.Platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The {@code kube-apiserver} of an envtest folder: an in-memory API server with TLS, client
 * certificates and ServiceAccount tokens.
 */
public final class EnvtestApiServer {

    /** Selects the components: {@code true} for the cleanup controllers, {@code all}, or names. */
    static final String CONTROLLERS = "KAPTAN_ENVTEST_CONTROLLERS";

    /** The system property with the file that gets the reason of a failed start. */
    static final String ERROR_FILE = "kaptan.envtest.error-file";

    /** These change no object that a test still uses, unlike the controllers of workloads. */
    private static final List<String> CLEANUP =
            List.of("garbage-collector-controller", "namespace-controller");

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SETTLE_POLL_INTERVAL = Duration.ofMillis(5);

    private EnvtestApiServer() {}

    public static void main(String[] args) throws InterruptedException {
        try {
            start(
                    ApiServerFlags.parse(args),
                    components(System.getenv().getOrDefault(CONTROLLERS, "")));
        } catch (RuntimeException e) {
            report("kube-apiserver (Kaptan) cannot start: " + e.getMessage() + "\n");
            System.exit(1);
        }
        Thread.currentThread().join();
    }

    private static ClusterBuilder components(String selection) {
        var builder = KaptanCluster.builder();
        var names =
                Stream.of(selection.split(","))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty() && !name.equals("false"))
                        .flatMap(name -> name.equals("true") ? CLEANUP.stream() : Stream.of(name))
                        .toList();
        if (names.contains("all") || names.contains(SimulatedNodesComponent.NAME)) {
            builder.nodes(1);
        }
        return names.equals(List.of("all")) ? builder : builder.enableOnly(names);
    }

    /** The port serves nothing, not even a health check, until the components run. */
    private static void start(ApiServerFlags flags, ClusterBuilder components)
            throws InterruptedException {
        var address = new ListenAddress(flags.bindAddress, flags.securePort);
        var listener =
                CompletableFuture.supplyAsync(() -> HttpListener.https(address, flags.tls()));
        var extensionTls = flags.aggregation.tls();
        var backend =
                new InMemoryBackend(
                        new AdvanceableClock(),
                        clock -> flags.settings(clock, extensionTls),
                        instrumentation(
                                new ExtensionServerProxy(extensionTls, request -> () -> {})));
        settle(components.backend(backend).start());
        Futures.join(listener).start(backend.handler(flags.clientCertificates(), flags.anonymous));
    }

    /** Lets the controllers do their first work, such as the garbage collector's discovery. */
    private static void settle(KaptanCluster cluster) throws InterruptedException {
        Deadline.in(SETTLE_TIMEOUT).await(SETTLE_POLL_INTERVAL, () -> cluster.busy().isEmpty());
    }

    private static Instrumentation instrumentation(ExtensionServerProxy extensions) {
        return new Instrumentation() {
            @Override
            public KeyValueStore store(KeyValueStore memory) {
                return new DelayedPodRemovalStore(memory);
            }

            @Override
            public BackendForwarder forwarder(BackendForwarder simulated) {
                return (target, exchange) -> {
                    if (target instanceof ApiResponse.ExtensionServer server) {
                        extensions.forward(server, exchange);
                    } else {
                        simulated.forward(target, exchange);
                    }
                };
            }
        };
    }

    /**
     * envtest discards standard error and reports only a timeout. So the reason also goes to a
     * file, and to the standard error of the test process.
     */
    private static void report(String message) {
        System.err.print(message);
        try {
            var file = System.getProperty(ERROR_FILE);
            if (file != null) {
                Files.writeString(Path.of(file), message);
            }
            if (Files.isSameFile(Path.of("/dev/stderr"), Path.of("/dev/null"))) {
                Files.writeString(
                        Platform.current().parentErrorOutput(), message, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            System.err.println("cannot repeat that message elsewhere: " + e);
        }
    }
}
