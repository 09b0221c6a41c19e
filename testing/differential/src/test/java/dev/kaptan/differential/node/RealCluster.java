package dev.kaptan.differential.node;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A cluster on this host whose node runs containers, and has {@code busybox:1.36}. */
record RealCluster(Path kubeconfig, Runnable stop) implements AutoCloseable {
    private static final Duration COMMAND = Duration.ofMinutes(10);

    /** The containerd on which the kubelet was recorded. */
    private static final String ENGINES =
            System.getenv()
                    .getOrDefault("KAPTAN_TEST_ENGINES", "/usr/local/lib/kaptan-test/engines");

    /** Starts Kubernetes with its kubelet. */
    static RealCluster upstream(Path directory) {
        var data = directory.resolve("upstream");
        return started(
                new RealCluster(
                        data.resolve("super-admin.conf"),
                        () ->
                                ExternalCommand.of("../upstream/run", "stop", data.toString())
                                        .run(COMMAND)
                                        .orThrow()),
                () ->
                        ExternalCommand.of(
                                        "../upstream/run", "start", data.toString(), "busybox:1.36")
                                .with(
                                        Map.of(
                                                "KAPTAN_OWNER",
                                                String.valueOf(ProcessHandle.current().pid())))
                                .run(COMMAND)
                                .orThrow());
    }

    /** Runs {@code kaptan up}, without the agent's periodic syncs. */
    static RealCluster kaptan(Path directory, String engine, KubernetesRelease release) {
        var data = directory.resolve("cluster");
        return started(
                new RealCluster(data.resolve("kubeconfig"), () -> kaptan(data, List.of("reset"))),
                () ->
                        kaptan(
                                        data,
                                        List.of(
                                                "up",
                                                "--engine=" + engine,
                                                "--kubernetes-version=" + release,
                                                "--port=" + FreePort.any(),
                                                "--state-port=" + FreePort.any(),
                                                "--image=busybox:1.36"))
                                .orThrow());
    }

    private static RealCluster started(RealCluster cluster, Runnable start) {
        try {
            start.run();
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private static ExternalCommand.Result kaptan(Path data, List<String> command) {
        var root = Path.of("../..").toAbsolutePath().normalize();
        var distribution =
                root.resolve(System.getenv().getOrDefault("KAPTAN_DIST", "cli/target/kaptan"));
        var arguments =
                Stream.of(List.of("./kaptan"), command, List.of("--data-dir=" + data))
                        .flatMap(List::stream);
        return ExternalCommand.of(arguments.toArray(String[]::new))
                .in(root)
                .with(
                        Map.of(
                                "PATH",
                                String.join(":", ENGINES, System.getenv("PATH"), ENGINES + "/cni"),
                                "KAPTAN_DIST",
                                distribution.toString(),
                                "KAPTAN_AGENT_SYNCFREQUENCY",
                                "0",
                                "KAPTAN_NO_AOT",
                                "1"))
                .run(COMMAND);
    }

    @Override
    public void close() {
        stop.run();
    }
}
