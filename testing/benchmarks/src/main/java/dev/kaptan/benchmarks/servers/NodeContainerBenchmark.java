package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.TargetTable.Target.atMost;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a cluster in a container with one on the embedded engine. It needs root, and containerd,
 * runc and the CNI plugins on the PATH, or the start on the host includes their download.
 */
@Command(
        name = "container",
        description = "A cluster in one container, beside one on the embedded engine")
public final class NodeContainerBenchmark implements Benchmark {

    private static final String CONTAINER = "kaptan-benchmark";
    private static final String LARGE_IMAGE = "kaptan-benchmark:large";

    /** Sums the resident megabytes of the processes whose command line names a data directory. */
    private static final String MEMORY =
            """
            for process in $(grep -lsF -e "$0/" -e "$0 " /proc/[0-9]*/cmdline); do
              grep -qs -e ^sh "$process" || grep -s VmRSS "${process%/*}/status"
            done | awk '{ sum += $2 } END { print sum * 1.024 / 1000 }'
            """;

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(
            names = "--idle-seconds",
            description = "How long a cluster rests before its memory is read")
    private int idleSeconds = 30;

    @Option(names = "--image")
    private String image = "kaptan-node:0.1.0";

    @Option(names = "--port")
    private int port = 16443;

    private record Result(double seconds, double megabytes) {}

    /** How much longer than one of a built-in image a Pod of a local image takes, in seconds. */
    private final List<Double> reuses = new ArrayList<>();

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var directory = Files.createTempDirectory("kaptan-benchmark");
        try {
            shell(
                    "printf 'FROM busybox:1.36\\nRUN head -c 200000000 /dev/urandom >/data\\nCMD"
                            + " sleep 600' | docker build -q -t $0 -",
                    LARGE_IMAGE);
            var results =
                    AlternatingRounds.of(
                            "start",
                            0,
                            rounds,
                            (server, _) ->
                                    server == 0 ? inContainer(directory) : onHost(directory));
            var table = new TargetTable("Embedded engine");
            table.add(
                    "From the start to a running Pod, s", results, Result::seconds, 1, atMost(1.3));
            table.add("Idle memory, MB", results, Result::megabytes, 0, atMost(1.15));
            table.report()
                    .addTable(
                            BenchmarkReport.of("Measurement", "Result", "Target")
                                    .row(
                                            "Compressed image, MB",
                                            Long.parseLong(
                                                            shell(
                                                                    "docker save $0 | gzip | wc -c",
                                                                    image))
                                                    / 1_000_000,
                                            250)
                                    .row(
                                            "Added by an unchanged local image of 200 MB, s",
                                            MeasurementSample.of(reuses, each -> each).summary(2),
                                            0.5));
            return table.report();
        } finally {
            shell("docker rmi $0 || true", LARGE_IMAGE);
            DirectoryDeleter.delete(directory);
        }
    }

    private Result inContainer(Path directory) throws IOException, InterruptedException {
        var kubeconfig = directory.resolve("kubeconfig");
        long begin = System.nanoTime();
        try {
            shell(
                    "docker run -d --name $0 --privileged -v"
                            + " /var/run/docker.sock:/var/run/docker.sock -p 127.0.0.1:$1:$1 $2 up"
                            + " --port $1",
                    CONTAINER,
                    port,
                    image);
            awaitReadyMessage();
            shell("docker exec $0 cat /data/kaptan/default/kubeconfig >$1", CONTAINER, kubeconfig);
            runPod(kubeconfig, "first", "kaptan.dev/hello:1");
            double seconds = RunningCluster.secondsSince(begin);
            Thread.sleep(Duration.ofSeconds(idleSeconds));
            var megabytes =
                    LocalCommandRunner.run(
                            "docker",
                            "exec",
                            CONTAINER,
                            "sh",
                            "-c",
                            MEMORY,
                            "/data/kaptan/default");
            runPod(kubeconfig, "imports", LARGE_IMAGE);
            reuses.add(
                    runPod(kubeconfig, "reuses", LARGE_IMAGE)
                            - runPod(kubeconfig, "built-in", "kaptan.dev/hello:1"));
            return new Result(seconds, Double.parseDouble(megabytes));
        } finally {
            shell("docker rm -fv $0", CONTAINER);
        }
    }

    private static void awaitReadyMessage() throws IOException {
        var logs =
                new ProcessBuilder("docker", "logs", "--follow", CONTAINER)
                        .redirectErrorStream(true)
                        .start();
        try (var output = logs.inputReader()) {
            if (output.lines().noneMatch(line -> line.startsWith("Stop it with"))) {
                throw new IllegalStateException("the cluster in the container did not start");
            }
        } finally {
            logs.destroy();
        }
    }

    private Result onHost(Path directory) throws IOException, InterruptedException {
        var data = directory.resolve("data");
        var launcher = new KaptanLauncher(KaptanLauncher.LOCAL_SCRIPT, data, port, port + 50);
        long begin = System.nanoTime();
        try {
            launcher.run("up", "--engine=embedded");
            runPod(data.resolve("kubeconfig"), "first", "kaptan.dev/hello:1");
            double seconds = RunningCluster.secondsSince(begin);
            Thread.sleep(Duration.ofSeconds(idleSeconds));
            return new Result(seconds, Double.parseDouble(shell(MEMORY, data)));
        } finally {
            launcher.run("reset");
        }
    }

    /** Returns the seconds until the Pod is ready. */
    private static double runPod(Path kubeconfig, String name, String image)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        shell(
                "export KUBECONFIG=$0; kubectl run $1 --image $2 && kubectl wait --for"
                        + " condition=Ready --timeout 2m pod/$1",
                kubeconfig,
                name,
                image);
        return RunningCluster.secondsSince(begin);
    }

    private static String shell(String script, Object... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("sh", "-c", script));
        List.of(arguments).forEach(each -> command.add(each.toString()));
        return LocalCommandRunner.run(command);
    }
}
