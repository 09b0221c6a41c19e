package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.service.Sha256;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** What a cluster on the embedded engine keeps on its host, and for how long. */
@EnabledIf("dev.kaptan.cli.it.NodeJoinIT#canSimulateHosts")
@Tag("nightly")
class NodeLifecycleIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir Path scratch;

    @Test
    void restartKeepsThePodsAndDownLeavesNothingRunning() throws IOException {
        try (var host = new SimulatedHost("laptop", "192.0.2.1", scratch.resolve("data"));
                var network = new SimulatedRouter()) {
            host.plugInto(network);
            host.kaptan("up", "--engine", "embedded");
            host.kubectl("run", "hello", "--image=kaptan.dev/hello:1");
            host.kubectl("wait", "--for=condition=Ready", "pod/hello", "--timeout=3m");
            imagesCanBeRemoved(host);

            var containers = processes("containerd-shim");
            assertThat(containers).isNotEmpty();
            assertThat(host.kaptan("restart", "--memory", "900Mi")).contains("1 of 1 nodes ready");
            assertThat(processes("containerd-shim")).isEqualTo(containers);
            assertThat(processes("-Xmx900m")).isNotEmpty();

            host.kaptan("down");
            assertNothingRuns(host);
            assertThat(host.tryKaptan("image", "list").errors()).contains("engine is not running");

            try (var _ = host.startKaptan("up", "--foreground")) {
                TestCluster.eventually(
                        "a restarted container",
                        TIMEOUT,
                        () ->
                                host.tryKubectl(
                                        "get",
                                        "pod",
                                        "hello",
                                        "-o=jsonpath={..restartCount} {..ready}"),
                        "1 true"::equals);
                processes("--foreground").forEach(ProcessHandle::destroy);
                TestCluster.eventually(
                        "the exit", TIMEOUT, () -> processes("--foreground").isEmpty());
            }
            assertNothingRuns(host);
        }
    }

    private void imagesCanBeRemoved(SimulatedHost host) throws IOException {
        load(host, "app:dev", "first");
        load(host, "app:dev", "second");
        load(host, "app:old", "third");
        TestCluster.eventually(
                "the images, and the one that has lost its tag",
                TIMEOUT,
                () -> host.kaptan("image", "list"),
                list ->
                        list.contains("app:old")
                                && list.lines().filter(row -> row.endsWith("unused")).count() == 3);

        var removal =
                host.tryKaptan("image", "remove", "missing:1", "kaptan.dev/hello:1", "app:old");
        assertThat(removal.exitCode()).isEqualTo(1);
        assertThat(removal.errors()).contains("there is no image missing:1", "is built in");
        assertThat(removal.output()).isEqualTo("Removed app:old\n");

        assertThat(host.kaptan("image", "prune")).hasLineCount(2).contains("app:dev");
        assertThat(host.kaptan("image", "list").lines().skip(1))
                .hasSize(2)
                .allMatch(row -> row.endsWith("built-in"));
    }

    private void load(SimulatedHost host, String tag, String content) throws IOException {
        var build = Files.createDirectory(scratch.resolve(content));
        Files.writeString(build.resolve("app"), content);
        host.run(List.of("tar", "-C", build.toString(), "-cf", build + "/layer.tar", "app"))
                .orThrow();
        Files.writeString(
                build.resolve("config.json"),
                """
                {"architecture":"%s","os":"linux","rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}
                """
                        .formatted(
                                GoArchitectures.architecture(System.getProperty("os.arch")),
                                Sha256.hex(Files.readAllBytes(build.resolve("layer.tar")))));
        Files.writeString(
                build.resolve("manifest.json"),
                """
                [{"Config":"config.json","RepoTags":["%s"],"Layers":["layer.tar"]}]
                """
                        .formatted(tag));
        host.run(List.of("tar", "-C", build.toString(), "-cf", build + ".tar", ".")).orThrow();
        host.kaptan("image", "load", build + ".tar");
    }

    private void assertNothingRuns(SimulatedHost host) {
        assertThat(processes("")).map(process -> process.info().commandLine()).isEmpty();
        assertThat(host.run(List.of("nft", "list", "tables")).orThrow()).doesNotContain("kaptan");
    }

    /** Returns the processes whose command line names the cluster and has this text. */
    private List<ProcessHandle> processes(String text) {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        process.info()
                                .commandLine()
                                .filter(line ->
                                        line.contains(scratch.toString()) && line.contains(text))
                                .isPresent())
                .toList();
    }
}
