package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.address.PodCidrs;
import dev.kaptan.runtime.docker.network.NetworkSettings;
import dev.kaptan.runtime.http.EngineAddress;

import org.junit.jupiter.api.Assumptions;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A test node with its own name and network; closing it removes everything it created in the
 * engine.
 */
public final class DockerTestNode implements NodeUnderTest {

    static final String DOCKER_HOST =
            Objects.requireNonNullElse(System.getenv("DOCKER_HOST"), "unix:///var/run/docker.sock");

    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();
    private final int number = ThreadLocalRandom.current().nextInt(40 * 16);
    private final String name = "kaptan-it-" + number + "-" + ProcessHandle.current().pid();
    private final String dockerHost;
    final DockerEngineClient engine;

    DockerTestNode(String dockerHost) {
        this.dockerHost = dockerHost;
        this.engine = DockerEngineClient.at(settings(), watchdog);
    }

    /** Skips the test, with a reason, if there is no engine. */
    public static DockerTestNode create() {
        var node = new DockerTestNode(DOCKER_HOST);
        try {
            node.engine.commands().pingCmd().exec();
        } catch (ContainerRuntimeException e) {
            node.watchdog.shutdownNow();
            Assumptions.abort("needs a container engine: " + e.getMessage());
        }
        return node;
    }

    String name() {
        return name;
    }

    DockerSettings settings() {
        return settings(name, dockerHost);
    }

    DockerSettings settings(String nodeName, String dockerHost) {
        return new DockerSettings(
                nodeName,
                new EngineAddress(dockerHost),
                new NetworkSettings.SharedNetwork(name, PodCidrs.parse(clusterCidr())),
                LogRotation.kubeletDefaults(),
                Duration.ofSeconds(60),
                8,
                4);
    }

    /** Returns settings for an engine that is dedicated to this node. */
    DockerSettings onOwnBridge() {
        var shared = settings();
        return new DockerSettings(
                shared.node(),
                shared.engine(),
                new NetworkSettings.DefaultBridge(),
                shared.logs(),
                shared.callTimeout(),
                shared.concurrentCalls(),
                shared.concurrentStarts());
    }

    String clusterCidr() {
        return "10.%d.%d.0/20".formatted(200 + number / 16, number % 16 * 16);
    }

    /** One of the ranges of {@link #clusterCidr}. */
    String podCidr(int index) {
        return "10.%d.%d.0/24".formatted(200 + number / 16, number % 16 * 16 + index);
    }

    @Override
    public String podCidr() {
        return podCidr(0);
    }

    @Override
    public DockerRuntime open() {
        var runtime = DockerRuntime.of(settings());
        if (runtime.image(TestSpecs.BUSYBOX) == null) {
            runtime.pullImage(TestSpecs.BUSYBOX, null);
        }
        return runtime;
    }

    void removeContainersOf(String nodeName) {
        engine.commands()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(Map.of(RuntimeLabels.NODE, nodeName))
                .exec()
                .forEach(container -> new ContainerRemover(engine).remove(container.getId()));
    }

    @Override
    public void close() {
        List.of(name, name + "-b").forEach(this::removeContainersOf);
        engine.commands()
                .listNetworksCmd()
                .withNameFilter(name)
                .exec()
                .forEach(network -> engine.commands().removeNetworkCmd(network.getId()).exec());
        watchdog.shutdownNow();
    }
}
