package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.process.DirectoryDeleter;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares Kaptan's Ingress proxy with nginx as a reverse proxy to the same Pods, in alternating
 * rounds.
 */
@Command(name = "ingress", description = "Requests through the Ingress proxy, compared with nginx")
public final class IngressProxyBenchmark implements Benchmark {

    /** The result of one proxy in one round. */
    private record RoundResult(ClosedLoopLoad.LoadResult load, double cpuMicros, double megabytes) {

        /**
         * Runs a round on new connections, because servers close connections that are idle for
         * long.
         */
        static RoundResult of(HttpServerProcess server, int clients, Duration time)
                throws IOException, InterruptedException {
            try (var connected = new HttpLoadClients(server, clients)) {
                double before = server.cpuSeconds();
                var load = connected.during(time);
                double cpu = server.cpuSeconds() - before;
                double requests = load.perSecond() * time.toMillis() / 1e3;
                return new RoundResult(load, cpu / requests * 1e6, server.megabytes());
            }
        }
    }

    @Option(names = "--nginx", description = "By default, the one from tools/install-test-tools")
    private String program =
            System.getenv().getOrDefault("KAPTAN_TOOLS_BIN", "/usr/local/lib/kaptan-test/bin")
                    + "/nginx";

    @Option(names = "--streams", description = "Event streams to hold open")
    private int streams = 5_000;

    @Option(names = "--clients")
    private int clients = 32;

    @Option(names = "--rounds")
    private int rounds = 7;

    @Option(names = "--warm-up", description = "Unmeasured requests")
    private int warmUp = 400_000;

    @Option(names = "--seconds")
    private int seconds = 3;

    @Override
    public BenchmarkReport run() throws Exception {
        var time = Duration.ofSeconds(seconds);
        var own = new ArrayList<RoundResult>();
        var others = new ArrayList<RoundResult>();
        var directory = Files.createTempDirectory("kaptan-ingress");
        int port = HttpServerProcess.freePort();
        int second = HttpServerProcess.freePort();
        while (second == port) {
            second = HttpServerProcess.freePort();
        }
        try (var pods =
                        HttpServerProcess.pods(
                                program, subdirectory(directory, "pods"), port, second);
                var listening = new HttpLoadClients(pods, 1);
                var kaptan = HttpServerProcess.kaptan(port, second);
                var nginx =
                        HttpServerProcess.nginx(
                                program, subdirectory(directory, "proxy"), port, second)) {
            warmUp(kaptan, clients, warmUp);
            warmUp(nginx, clients, warmUp / 10); // it has no compiler;
            for (int i = 0; i < rounds; i++) {
                var round = RoundResult.of(kaptan, clients, time);
                var other = RoundResult.of(nginx, clients, time);
                System.err.println(i + " " + round + " " + other);
                own.add(round);
                others.add(other);
            }
        } finally {
            DirectoryDeleter.delete(directory);
        }
        return withStreams(report(own, others));
    }

    /** Adds what an open stream costs a new process of each proxy. */
    private BenchmarkReport withStreams(BenchmarkReport report)
            throws IOException, InterruptedException {
        double own;
        try (var open = new OpenStreams();
                var kaptan = HttpServerProcess.kaptan(open.podPort(), open.podPort())) {
            own = open.kilobytesEach(kaptan, streams);
        }
        var directory = Files.createTempDirectory("kaptan-ingress");
        try (var open = new OpenStreams();
                var nginx =
                        HttpServerProcess.nginx(
                                program, directory, open.podPort(), open.podPort())) {
            return report.compare(
                    "KB for each of %d open streams".formatted(streams),
                    List.of(own),
                    List.of(open.kilobytesEach(nginx, streams)),
                    Double::doubleValue,
                    1);
        } finally {
            DirectoryDeleter.delete(directory);
        }
    }

    private static void warmUp(HttpServerProcess server, int clients, int requests)
            throws IOException, InterruptedException {
        try (var connected = new HttpLoadClients(server, clients)) {
            connected.warmUp(requests);
        }
    }

    private static Path subdirectory(Path directory, String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    private static BenchmarkReport report(List<RoundResult> own, List<RoundResult> others) {
        return BenchmarkReport.of("Measurement", "Kaptan", "nginx", "Ratio")
                .compare("Requests per second", own, others, round -> round.load().perSecond(), 0)
                .compare("p50, ms", own, others, round -> round.load().p50Millis(), 2)
                .compare("p99, ms", own, others, round -> round.load().p99Millis(), 2)
                .compare("Proxy CPU, us per request", own, others, RoundResult::cpuMicros, 1)
                .compare("Proxy memory, MB", own, others, RoundResult::megabytes, 0);
    }
}
