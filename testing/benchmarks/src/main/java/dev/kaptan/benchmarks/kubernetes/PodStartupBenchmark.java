package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.Shell;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Pods from apply until all are ready, beside {@code docker run} of as many containers: for each
 * Pod one that holds the network and one that joins it. Both in turn, several rounds.
 */
public final class PodStartupBenchmark implements Benchmark {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @Override
    public String name() {
        return "pods";
    }

    @Override
    public String summary() {
        return "Pods until ready beside plain docker run: --kubeconfig=FILE --pods=10 --rounds=5"
                + " --parallel=4 --image=busybox:1.36 --sandbox=kaptan.dev/pause:3";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws Exception {
        int pods = arguments.number("pods", 10);
        int rounds = arguments.number("rounds", 5);
        int parallel = arguments.number("parallel", 4);
        String image = arguments.text("image", "busybox:1.36");
        String sandbox = arguments.text("sandbox", "kaptan.dev/pause:3");
        var ours = new double[rounds];
        var docker = new double[rounds];
        try (RawApiClient api = RawApiClient.open(arguments);
                var workspace = BenchmarkNamespace.create(api, "benchmark-pods")) {
            for (int i = 0; i < rounds; i++) {
                ours[i] = pods(api, workspace, pods, image, "round-" + i);
                docker[i] = containers(pods, parallel, sandbox, image);
                System.err.printf("round %d: %.2f s, docker %.2f s%n", i, ours[i], docker[i]);
            }
        }
        return report(pods, parallel, MeasurementSample.of(ours), MeasurementSample.of(docker));
    }

    private static BenchmarkReport report(int pods, int parallel, MeasurementSample ours, MeasurementSample docker) {
        String ratio = String.format(Locale.ROOT, "%.2f", ours.median() / docker.median());
        return BenchmarkReport.of(
                        "pods",
                        "apply to all ready, s",
                        "docker run of " + 2 * pods + ", " + parallel + " at once, s",
                        "ratio of medians")
                .row(pods, ours.summary(2), docker.summary(2), ratio);
    }

    private static double pods(RawApiClient api, BenchmarkNamespace workspace, int pods, String image, String name)
            throws InterruptedException {
        try (var watch = new PodConditionWaiter(api, workspace.name())) {
            var ready = watch.counting(pods, PodConditionWaiter.READY);
            watch.start();
            long start = System.nanoTime();
            api.post(workspace.apps("deployments"), BenchmarkDeployments.sleeping(name, pods, image));
            double seconds = PodConditionWaiter.await(ready, start, PATIENCE, "ready");
            BenchmarkDeployments.remove(api, workspace, name);
            return seconds;
        }
    }

    private static double containers(int pods, int parallel, String sandbox, String image)
            throws InterruptedException, IOException {
        try {
            long start = System.nanoTime();
            ClosedLoopLoad.times(pods, parallel, (client, number) -> pair(number, sandbox, image));
            return (System.nanoTime() - start) / 1e9;
        } finally {
            remove(pods);
        }
    }

    private static void pair(int number, String sandbox, String image) throws Exception {
        Shell.run("docker", "run", "-d", "--name", holder(number), sandbox);
        Shell.run(
                "docker",
                "run",
                "-d",
                "--name",
                app(number),
                "--network",
                "container:" + holder(number),
                image,
                "sleep",
                "3600");
    }

    private static void remove(int pods) throws InterruptedException, IOException {
        var command = new ArrayList<>(List.of("docker", "rm", "-f"));
        for (int i = 0; i < pods; i++) {
            command.add(app(i));
            command.add(holder(i));
        }
        Shell.run(command);
    }

    private static String holder(int number) {
        return "benchmark-holder-" + number;
    }

    private static String app(int number) {
        return "benchmark-app-" + number;
    }
}
