package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;
import dev.kaptan.testing.SimulatedDesktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The cluster of {@code docker-compose.yml}, started with the documented command in a fresh copy of
 * the checkout, on an engine that lacks its image.
 */
final class ComposeCluster implements AutoCloseable {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /**
     * Shortens the image build: it takes the jars from this build instead of running Maven, takes
     * the Debian packages from the node image, and lets the AOT training time out.
     */
    static final Map<String, String> SHORT_BUILD =
            Map.of(
                    "KAPTAN_DISTRIBUTION",
                    ROOT.resolve("cli/target/kaptan").toString(),
                    "KAPTAN_BUILD_IMAGE",
                    SimulatedDesktop.NODE_IMAGE,
                    "KAPTAN_RUNTIME_IMAGE",
                    SimulatedDesktop.NODE_IMAGE,
                    "KAPTAN_TRAINING_SECONDS",
                    "0.5");

    static final String IMAGE = "kaptan-compose:latest";

    private static final Duration BUILD = Duration.ofMinutes(45);
    private static final Duration LONG = Duration.ofMinutes(4);
    private static final String COPY =
            "git ls-files -z --cached --others --exclude-standard"
                    + " | tar -c --null -T - --ignore-failed-read | tar -x -C \"$0\"";

    private final SimulatedDesktop desktop;
    private final Path checkout;
    private final Map<String, String> environment;
    private final int port = FreePort.any();

    /**
     * Copies the checkout, and starts nothing.
     *
     * @param variables for Compose, such as {@link #SHORT_BUILD} or {@code COMPOSE_PROFILES}
     */
    ComposeCluster(SimulatedDesktop desktop, Map<String, String> variables) throws IOException {
        this.desktop = desktop;
        checkout = Files.createTempDirectory(desktop.sharedDirectory(), "checkout");
        ExternalCommand.of("sh", "-c", COPY, checkout.toString()).in(ROOT).run(LONG).orThrow();
        environment = new HashMap<>(variables);
        environment.put("DOCKER_HOST", desktop.dockerHost());
        environment.put("KAPTAN_PORT", String.valueOf(port));
        environment.put("KUBECONFIG", kubeconfig().toString());
    }

    /** Runs the first commands of the guide, and waits until the cluster accepts Pods. */
    void up() throws IOException {
        assertThat(docker("images", "-q", IMAGE)).isEmpty();
        compose("up", "--build", "-d", "--wait");
        Files.writeString(kubeconfig(), compose("run", "--rm", "-T", "kubeconfig"));
        Polling.await("a ready node and the default ServiceAccount", LONG)
                .pollInterval(Duration.ofSeconds(1))
                .until(() ->
                        kubectl("get", "nodes").output().contains(" Ready ")
                                && kubectl("get", "serviceaccount", "default").exitCode() == 0);
    }

    Path kubeconfig() {
        return checkout.resolve("kaptan.kubeconfig");
    }

    /** Returns the URL of the API server on this host. */
    String server() {
        return "https://127.0.0.1:" + port;
    }

    /** Runs {@code docker compose} in the checkout, and returns its output. */
    String compose(String... args) {
        return run(BUILD, List.of("docker", "compose"), args).orThrow();
    }

    String docker(String... args) {
        return run(LONG, List.of("docker"), args).orThrow().strip();
    }

    ExternalCommand.Result kubectl(String... args) {
        return run(LONG, List.of("kubectl"), args);
    }

    private ExternalCommand.Result run(Duration timeout, List<String> program, String... args) {
        var all = Stream.concat(program.stream(), Stream.of(args)).toArray(String[]::new);
        return ExternalCommand.of(all).in(checkout).with(environment).run(timeout);
    }

    /** Deletes the cluster as the guide describes, and checks that nothing of it remains. */
    @Override
    public void close() {
        compose("--profile=*", "down", "-v");
        Polling.await("the removal of all containers", LONG)
                .until(() -> docker("ps", "-aq", "--filter=name=^kaptan-").isEmpty());
        assertThat(docker("network", "ls", "-q", "--filter=name=^kaptan_")).isEmpty();
        desktop.docker("rmi", IMAGE).run(LONG);
    }
}
