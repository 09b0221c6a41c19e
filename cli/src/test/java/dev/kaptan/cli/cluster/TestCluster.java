package dev.kaptan.cli.cluster;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.client.KubernetesClientException;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The cluster of {@code kaptan up} for a test, on its own data directory and ports. It runs either
 * in the test's JVM ({@link InProcessCluster}) or as the processes that users start ({@link
 * dev.kaptan.cli.it.LaunchedCluster}). A test that needs only this interface runs in both modes.
 */
public interface TestCluster extends AutoCloseable {

    Duration COMMAND_TIMEOUT = Duration.ofMinutes(3);

    Path dataDirectory();

    /** Returns the API server's URL. */
    URI server();

    /** Stops the cluster. */
    @Override
    void close();

    /** Returns the admin kubeconfig. */
    default Path kubeconfig() {
        return dataDirectory().resolve("kubeconfig");
    }

    default ExternalCommand.Result kubectl(String... args) {
        return kubectlCommand(args).run(COMMAND_TIMEOUT);
    }

    /** Runs a kubectl command that must succeed, and returns its output. */
    default String get(String... args) {
        return kubectl(args).orThrow().strip();
    }

    default ExternalCommand.Result apply(String yaml) {
        return kubectlCommand("apply", "-f", "-").withInput(yaml).run(COMMAND_TIMEOUT);
    }

    /** Runs kubectl with the given standard input. */
    default ExternalCommand.Result kubectlWithInput(String input, String... args) {
        return kubectlCommand(args).withInput(input).run(COMMAND_TIMEOUT);
    }

    /** Runs kubectl in the background. */
    default ExternalCommand.BackgroundProcess kubectlInBackground(String... args) {
        return kubectlCommand(args).start();
    }

    /**
     * Returns a kubectl command that uses SPDY instead of WebSockets, as older versions and most
     * client-go tools do.
     */
    default ExternalCommand kubectlOverSpdy(String... args) {
        return kubectlWith(
                Map.of(
                        "KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false",
                        "KUBECTL_PORT_FORWARD_WEBSOCKETS", "false"),
                args);
    }

    private ExternalCommand kubectlCommand(String... args) {
        return kubectlWith(Map.of(), args);
    }

    private ExternalCommand kubectlWith(Map<String, String> settings, String... args) {
        var all = new ArrayList<>(List.of("kubectl"));
        all.addAll(List.of(args));
        var environment = new HashMap<>(settings);
        environment.put("KUBECONFIG", kubeconfig().toString());
        return ExternalCommand.of(all.toArray(String[]::new)).with(environment);
    }

    /** Polls until the condition is true; on timeout, fails with the last value seen. */
    static <T> T eventually(
            String what, Duration timeout, Supplier<T> probe, Predicate<T> condition) {
        return Polling.await(what, timeout)
                .pollInterval(Duration.ofMillis(200))
                .until(probe::get, condition);
    }

    static void eventually(String what, Duration timeout, BooleanSupplier condition) {
        eventually(what, timeout, condition::getAsBoolean, Boolean::booleanValue);
    }

    /** Polls until the value satisfies the condition. A request that times out is retried. */
    static <T> T await(String what, Supplier<T> probe, Predicate<T> condition) {
        return Polling.await(what, Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                // Awaitility never passes null to a predicate.
                .until(
                        () -> Optional.ofNullable(probe.get()),
                        value -> condition.test(value.orElse(null)))
                .orElse(null);
    }
}
