package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.StringReader;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Properties;

/**
 * Compares the CPU time of the requests that the components of {@code kaptan up} send, in two
 * builds.
 */
@Command(
        name = "in-process",
        description = "CPU time of in-process requests in this build and another, in turn")
public final class InProcessRequestBenchmark implements Benchmark {

    @Option(
            names = "--other",
            required = true,
            paramLabel = "DIR",
            description = "Built checkout to compare with")
    private Path other = Path.of("");

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--requests", description = "Requests of each kind, after as many to warm up")
    private int requests = 20_000;

    @Option(
            names = "--idle-plugin",
            description = "Give this build an admission plugin that handles no operation")
    private boolean idlePlugin;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException, URISyntaxException {
        var work = Files.createTempDirectory("kaptan-benchmark");
        var keys =
                new KaptanLauncher(KaptanLauncher.LOCAL_SCRIPT, work.resolve("keys"), 16443, 12379);
        try {
            keys.run("up", "--engine=simulated");
            keys.run("down");
            var own = new ArrayList<Properties>();
            var others = new ArrayList<Properties>();
            for (int i = 0; i < rounds; i++) {
                own.add(measure(Path.of("."), keys.data(), idlePlugin));
                others.add(measure(other, keys.data(), false));
            }
            var report =
                    BenchmarkReport.of(
                            "CPU of client and server, µs", "this build", "other build", "times");
            for (var kind : InProcessRequests.KINDS) {
                report.compare(
                        kind,
                        own,
                        others,
                        result -> Double.parseDouble(result.getProperty(kind)),
                        1);
            }
            return report;
        } finally {
            keys.run("reset");
            DirectoryDeleter.delete(work);
        }
    }

    private Properties measure(Path checkout, Path data, boolean plugin)
            throws IOException, InterruptedException, URISyntaxException {
        var classes =
                Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
        var output =
                LocalCommandRunner.run(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xms1g",
                        "-Xmx1g",
                        "-cp",
                        checkout.resolve("cli/target/kaptan/lib") + "/*:" + classes,
                        InProcessRequests.class.getName(),
                        data.toString(),
                        Integer.toString(requests),
                        Boolean.toString(plugin));
        var result = new Properties();
        result.load(new StringReader(output));
        return result;
    }
}
