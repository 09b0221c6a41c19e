package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.NewestEngines;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.Program;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A dedicated dockerd or Podman service from the {@link NewestEngines}. It has its own network
 * namespace, because it would replace the firewall rules of the host's engine.
 */
final class TestDockerEngine implements AutoCloseable {

    private static final String DOCKER =
            """
            echo '{"hosts": ["unix://'$0'/docker.sock"], "data-root": "'$0'/data", "exec-root": "'$0'/run", "pidfile": "'$0'/pid"}' >daemon.json
            exec dockerd --config-file daemon.json
            """;

    /**
     * Podman's own defaults, except for what needs a systemd or more rights than tests may have.
     * crun does not run where cgroup v1 and v2 are both mounted.
     */
    private static final String PODMAN =
            """
            cat >containers.conf <<END
            containers.default_ulimits = ["nofile=4096", "nproc=4096"]
            engine.cgroup_manager = "cgroupfs"
            engine.events_logger = "file"
            engine.helper_binaries_dir = ["$0/bin", "$1/podman"]
            engine.runtime = "runc"
            engine.runtimes.runc = ["$1/runc"]
            network.firewall_driver = "nftables"
            network.network_config_dir = "$0/networks"
            END
            mkdir -p .config/containers bin netavark
            # Every Podman of root names one directory for netavark, where a stale entry breaks DNS for all.
            cat >bin/netavark <<END
            #!/bin/bash
            exec "$1/podman/netavark" "\\${@/#\\/run\\/containers\\/networks/$0/netavark}"
            END
            chmod +x bin/netavark
            echo '{"default": [{"type": "insecureAcceptAnything"}]}' >.config/containers/policy.json
            export CONTAINERS_CONF=$0/containers.conf HOME=$0
            "$1/podman/podman" --conmon "$1/podman/conmon" --root "$0/data" --runroot "$0/run" --tmpdir "$0/tmp" system service --time 0 "unix://$0/docker.sock" &
            # This process stays in the host's namespaces. Podman's main thread may not.
            trap "kill $!; wait" TERM
            wait
            """;

    private final Path directory = Files.createTempDirectory("engine");
    private final String address = "unix://" + directory.resolve("docker.sock");
    private final Path log = directory.resolve("log");
    private final Process process;

    /**
     * @param script gets the engine's directory and that of the programs
     */
    private TestDockerEngine(String script) throws IOException {
        var programs = NewestEngines.PROGRAMS.toString();
        var builder =
                new ProcessBuilder(
                                "unshare",
                                "--net",
                                "sh",
                                "-ec",
                                script,
                                directory.toString(),
                                programs)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().put("PATH", programs + ":" + System.getenv("PATH"));
        process = builder.start();
    }

    /** Returns the dockerd that all test classes of a run share. */
    static TestDockerEngine docker(ExtensionContext context)
            throws IOException, InterruptedException {
        return shared(context, DOCKER);
    }

    /** Like {@link #docker}, with the containerd image store. */
    static TestDockerEngine dockerOnContainerdStore(ExtensionContext context)
            throws IOException, InterruptedException {
        return shared(context, DOCKER.strip() + " --feature containerd-snapshotter=true");
    }

    /** Returns the Podman service that all test classes of a run share. */
    static TestDockerEngine podman(ExtensionContext context)
            throws IOException, InterruptedException {
        return shared(context, PODMAN);
    }

    private static TestDockerEngine shared(ExtensionContext context, String script)
            throws IOException, InterruptedException {
        var store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
        var engine = store.get(script, TestDockerEngine.class);
        if (engine == null) {
            engine = new TestDockerEngine(script);
            store.put(script, engine);
            engine.loadBusybox();
        }
        return engine;
    }

    /** Podman loads a short name as one of {@code localhost}, so the image is tagged again. */
    private void loadBusybox() throws IOException, InterruptedException {
        Polling.await("the engine", Duration.ofMinutes(1))
                .until(() ->
                        !process.isAlive()
                                || Program.of("docker", "-H", address, "version")
                                        .run()
                                        .succeeded());
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        var loaded =
                Program.of(
                                "sh",
                                "-c",
                                "docker save $0 | docker -H $1 load && docker -H $1 tag $0 $0",
                                TestSpecs.BUSYBOX,
                                address)
                        .run();
        assertThat(loaded.succeeded()).as(loaded.reason()).isTrue();
    }

    DockerTestNode node() {
        return new DockerTestNode(address);
    }

    String address() {
        return address;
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
