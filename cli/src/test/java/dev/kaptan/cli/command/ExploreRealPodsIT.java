package dev.kaptan.cli.command;

import static dev.kaptan.cli.command.CommandUnderTest.LAUNCHER;
import static dev.kaptan.cli.command.CommandUnderTest.TIMEOUT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Explores an operator that is done only once it has reached its Pod by a name of the cluster's
 * DNS.
 */
@Tag("nightly")
class ExploreRealPodsIT {

    private static final Path PROJECT =
            Path.of("../testing/operators/greeting").toAbsolutePath().normalize();
    private static final String DOCKER_SOCKET = "/var/run/docker.sock";

    @TempDir private Path work;

    @BeforeEach
    void requireRootAndDocker() {
        assumeThat(Platform.current().isContainerHost() && Platform.current().isRoot())
                .as("root on Linux")
                .isTrue();
        assumeThat(EngineSelector.acceptsConnections(Path.of(DOCKER_SOCKET)))
                .as("Docker, for the image")
                .isTrue();
    }

    private Path node() {
        return work.resolve("kaptan/explore");
    }

    @AfterEach
    void removeTheNode() {
        ExternalCommand.of(LAUNCHER, "reset", "--data-dir", node().toString())
                .run(TIMEOUT)
                .orThrow();
    }

    private ExternalCommand explore(String engine, String timeout) {
        return ExternalCommand.of(
                        LAUNCHER,
                        "explore",
                        "--engine=" + engine,
                        "--timeout=" + timeout,
                        "--requeue-delay=0s",
                        "--replay=cleans-up:resource",
                        "--crds=" + PROJECT + "/config/crd",
                        "--apply=" + PROJECT + "/config/server/one.yaml",
                        "--report-dir=" + work,
                        "--",
                        PROJECT + "/greeting_operator.py")
                .with(
                        Map.of(
                                "XDG_CACHE_HOME",
                                work.toString(),
                                "KAPTAN_AGENT_IMAGE_SOURCE",
                                "unix://" + DOCKER_SOCKET,
                                "GREETING_SERVER_PORT",
                                "80"));
    }

    private Stream<ProcessHandle> containers() {
        return EmbeddedEngine.processes(EngineSelector.directory(node()))
                .flatMap(ProcessHandle::children);
    }

    @Test
    void withSimulatedPodsNothingPasses() {
        var result = explore("simulated", "3s").run(TIMEOUT);

        assertThat(result.exitCode()).isOne();
        assertThat(result.all())
                .contains("cannot reach its simulated Pods", "ada-0.ada.explore.svc")
                .doesNotContain("1 passed");
    }

    @Test
    void withRealPodsItGetsThroughItsWork() {
        assertThat(explore("embedded", "30s").run(TIMEOUT).orThrow())
                .containsSubsequence(
                        "Greeting explore/ada: text=done",
                        "Cleans up        1 passed",
                        "No findings");
        assertThat(EmbeddedEngine.processes(EngineSelector.directory(node()))).isEmpty();
    }

    @Test
    void noContainerSurvivesAKill() {
        List<ProcessHandle> running;
        try (var _ = explore("embedded", "30s").start()) {
            running =
                    Polling.await("the sandbox and the server", TIMEOUT)
                            .until(() -> containers().toList(), all -> all.size() >= 2);
        }

        Polling.await("the end of the containers", TIMEOUT)
                .until(() ->
                        running.stream().noneMatch(ProcessHandle::isAlive)
                                && EmbeddedEngine.processes(EngineSelector.directory(node()))
                                        .findAny()
                                        .isEmpty());
        Polling.await("the end of the command that stops them", TIMEOUT)
                .until(() ->
                        ProcessHandle.allProcesses()
                                .flatMap(process -> process.info().commandLine().stream())
                                .noneMatch(line -> line.endsWith("--data-dir " + node())));
    }
}
