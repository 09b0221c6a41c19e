package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.NewestEngines;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.adapter.ProcessResult;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A dedicated dockerd from the {@link NewestEngines}. It has its own network namespace, because it
 * would replace the firewall rules of the host's engine.
 */
final class TestDockerd implements AutoCloseable {

    private final Path directory = Files.createTempDirectory("dockerd");
    private final String address = "unix://" + directory.resolve("docker.sock");
    private final Path log = directory.resolve("log");
    private final Process process;

    private TestDockerd() throws IOException {
        var config =
                Files.writeString(
                        directory.resolve("daemon.json"),
                        """
                        {"hosts": ["%s"], "data-root": "%2$s/data", "exec-root": "%2$s/run", "pidfile": "%2$s/pid"}
                        """
                                .formatted(address, directory));
        var builder =
                new ProcessBuilder(
                                "unshare", "--net", "dockerd", "--config-file", config.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().put("PATH", NewestEngines.PROGRAMS + ":" + System.getenv("PATH"));
        process = builder.start();
    }

    /** Returns the engine that all test classes of a run share. */
    static TestDockerd of(ExtensionContext context) throws IOException, InterruptedException {
        var store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
        var dockerd = store.get(TestDockerd.class, TestDockerd.class);
        if (dockerd == null) {
            dockerd = new TestDockerd();
            store.put(TestDockerd.class, dockerd);
            dockerd.loadBusybox();
        }
        return dockerd;
    }

    private void loadBusybox() throws IOException, InterruptedException {
        Polling.await("dockerd", Duration.ofMinutes(1))
                .until(() ->
                        !process.isAlive()
                                || ProcessResult.of("docker", "-H", address, "version")
                                        .succeeded());
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        var loaded =
                ProcessResult.of(
                        "sh",
                        "-c",
                        "docker save $0 | docker -H $1 load",
                        TestSpecs.BUSYBOX,
                        address);
        assertThat(loaded.succeeded()).as(loaded.reason()).isTrue();
    }

    DockerTestNode node() {
        return new DockerTestNode(address);
    }

    long pid() {
        return process.pid();
    }

    @Override
    public void close() throws IOException {
        process.destroy();
        process.onExit().join();
        HostMounts.detachBelow(directory);
        FileTrees.delete(directory);
    }
}
