package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares how long Pods take to become ready with how long {@code docker run} takes to start
 * equivalent containers: one sandbox and one application container per Pod. The two measurements
 * alternate over several rounds.
 */
@Command(name = "pods", description = "Pods until ready, compared with plain docker run")
public final class PodStartupBenchmark implements Benchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--pods")
    private int pods = 10;

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--parallel")
    private int parallel = 4;

    @Option(names = "--image")
    private String image = "busybox:1.36";

    @Option(names = "--sandbox")
    private String sandbox = "kaptan.dev/pause:3";

    @Override
    public BenchmarkReport run() throws Exception {
        var ours = new double[rounds];
        var docker = new double[rounds];
        try (RawApiClient api = kubeconfig.connect();
                var benchmarkNamespace = BenchmarkNamespace.create(api, "benchmark-pods")) {
            for (int i = 0; i < rounds; i++) {
                ours[i] = pods(api, benchmarkNamespace, pods, image, "round-" + i);
                docker[i] = containers(pods, parallel, sandbox, image);
                System.err.printf("round %d: %.2f s, docker %.2f s%n", i, ours[i], docker[i]);
            }
        }
        return report(pods, parallel, MeasurementSample.of(ours), MeasurementSample.of(docker));
    }

    private static BenchmarkReport report(
            int pods, int parallel, MeasurementSample ours, MeasurementSample docker) {
        String ratio = String.format(Locale.ROOT, "%.2f", ours.median() / docker.median());
        return BenchmarkReport.of(
                        "pods",
                        "apply to all ready, s",
                        "docker run of " + 2 * pods + ", " + parallel + " in parallel, s",
                        "ratio of medians")
                .row(pods, ours.summary(2), docker.summary(2), ratio);
    }

    private static double pods(
            RawApiClient api,
            BenchmarkNamespace benchmarkNamespace,
            int pods,
            String image,
            String name)
            throws InterruptedException {
        try (var waiter = new PodConditionWaiter(api, benchmarkNamespace.name())) {
            var ready = waiter.counting(pods, PodConditionWaiter.READY);
            waiter.start();
            long start = System.nanoTime();
            api.post(
                    benchmarkNamespace.apps("deployments"),
                    BenchmarkDeployments.sleeping(name, pods, image));
            double seconds = PodConditionWaiter.await(ready, start, TIMEOUT, "ready");
            BenchmarkDeployments.remove(api, benchmarkNamespace, name);
            return seconds;
        }
    }

    private static double containers(int pods, int parallel, String sandbox, String image)
            throws InterruptedException, IOException {
        try {
            long start = System.nanoTime();
            ClosedLoopLoad.times(
                    pods, parallel, (client, number) -> runPair(number, sandbox, image));
            return (System.nanoTime() - start) / 1e9;
        } finally {
            remove(pods);
        }
    }

    private static void runPair(int number, String sandbox, String image) throws Exception {
        LocalCommandRunner.run("docker", "run", "-d", "--name", sandboxName(number), sandbox);
        LocalCommandRunner.run(
                "docker",
                "run",
                "-d",
                "--name",
                appName(number),
                "--network",
                "container:" + sandboxName(number),
                image,
                "sleep",
                "3600");
    }

    private static void remove(int pods) throws InterruptedException, IOException {
        var command = new ArrayList<>(List.of("docker", "rm", "-f"));
        for (int i = 0; i < pods; i++) {
            command.add(appName(i));
            command.add(sandboxName(i));
        }
        LocalCommandRunner.run(command);
    }

    private static String sandboxName(int number) {
        return "benchmark-holder-" + number;
    }

    private static String appName(int number) {
        return "benchmark-app-" + number;
    }
}
