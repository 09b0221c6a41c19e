package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Times the README's commands in a fresh clone. They use the default ports, and the user's Maven
 * repository.
 */
@Command(name = "checkout", description = "The README's commands in a fresh clone")
public final class CheckoutBenchmark implements Benchmark {

    private static final String QUICK_START =
            """
            awk '/^## Run a local cluster/ { section = 1 } section && /^```/ { if (shell) exit; shell = 1; next } shell' README.md |
                grep -vx './kaptan up' | bash -e | grep 'Hello from'
            """;

    private static final String EDIT =
            """
            sed -i '1a // moves each line' "$(git ls-files '*/TtlAfterFinishedController.java')"
            """;

    @Option(names = "--rounds", description = "Of the status and the restart")
    private int rounds = 5;

    @Option(names = "--verify", description = "Also run mvn verify, after the first start")
    private boolean verify;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var report = BenchmarkReport.of("Measurement", "Seconds");
        measure()
                .forEach((row, seconds) ->
                        report.row(row, MeasurementSample.of(seconds, each -> each).summary(2)));
        return report;
    }

    private Map<String, List<Double>> measure() throws IOException, InterruptedException {
        var clone = new Clone(Files.createTempDirectory("kaptan-benchmark"), new LinkedHashMap<>());
        try {
            LocalCommandRunner.run("git", "clone", "-q", ".", clone.directory.toString());
            measure(clone);
            return clone.seconds;
        } finally {
            clone.time("[ ! -e .kaptan ] || ./kaptan reset");
            // Not DirectoryDeleter: the compiler server deletes its files meanwhile.
            LocalCommandRunner.run("rm", "-rf", clone.directory.toString());
        }
    }

    private void measure(Clone clone) throws IOException, InterruptedException {
        double start = clone.time("./kaptan up");
        double rest = clone.time(QUICK_START);
        clone.add("From the clone to the quick start's page", start + rest);
        clone.add("Of that, after `./kaptan up`", rest);
        clone.time("./kaptan create-cache");
        for (int i = 0; i < rounds; i++) {
            clone.add("`./kaptan status`", clone.time("./kaptan status"));
        }
        for (int i = 0; i < rounds; i++) {
            clone.time("./kaptan down");
            clone.add("A restart with the cache", clone.time("./kaptan up"));
        }
        clone.time("./kaptan down; " + EDIT);
        clone.add("`./kaptan up` after one line in a controller", clone.time("./kaptan up"));
        if (verify) {
            clone.time("./kaptan reset; git checkout -q .");
            clone.add("`mvn verify`", clone.time("mvn -B verify"));
        }
    }

    private record Clone(Path directory, Map<String, List<Double>> seconds) {
        /** Runs a script that must succeed, and returns its seconds. */
        double time(String script) throws IOException, InterruptedException {
            long begin = System.nanoTime();
            System.err.println(
                    LocalCommandRunner.run(
                            "bash",
                            "-ec",
                            "unset CI KAPTAN_DIST; cd \"$0\"; " + script,
                            directory.toString()));
            return RunningCluster.secondsSince(begin);
        }

        void add(String row, double value) {
            System.err.println(row + ": " + value);
            seconds.computeIfAbsent(row, _ -> new ArrayList<>()).add(value);
        }
    }
}
