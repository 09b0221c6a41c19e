package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.Directories;
import dev.kaptan.benchmarks.process.KaptanLauncher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares this checkout's cluster with kube-apiserver and etcd, or with another checkout, in
 * alternating rounds.
 */
public final class ApiServerComparisonBenchmark implements Benchmark {

    private static final String PARTS = "configmaps,custom,cold,restart";
    private static final int PORTS_PER_SERVER = 100;

    @Override
    public String name() {
        return "servers";
    }

    @Override
    public String summary() {
        return "requests, watches and starts compared with another server, both started here:"
                + " --apiserver=BINARY --etcd=BINARY, or --launcher=FILE (kaptan of another"
                + " checkout); --what="
                + PARTS
                + " --rounds=3 --warm-up=4 (unmeasured rounds) --requests=4000 --clients=16"
                + " --watchers=100 --objects=100000 --port=16443";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("kaptan-benchmark");
        try {
            int port = arguments.number("port", 16443);
            var own = kaptan(KaptanLauncher.LOCAL_SCRIPT, directory.resolve("own"), port);
            var other = other(arguments, directory, port + PORTS_PER_SERVER);
            return measure(List.of(own, other), arguments);
        } finally {
            Directories.delete(directory);
        }
    }

    private static ServerUnderTest kaptan(Path script, Path data, int port) {
        return new KaptanServer(
                new KaptanLauncher(script, data, port, port + PORTS_PER_SERVER / 2));
    }

    private static ServerUnderTest other(BenchmarkArguments arguments, Path directory, int port)
            throws IOException, InterruptedException {
        String launcher = arguments.text("launcher", "");
        if (!launcher.isEmpty()) {
            return kaptan(Path.of(launcher), directory.resolve("other"), port);
        }
        var apiServer = Path.of(arguments.required("apiserver"));
        var etcd = Path.of(arguments.required("etcd"));
        var certificates = directory.resolve("certificates");
        var issuer = kaptan(KaptanLauncher.LOCAL_SCRIPT, certificates, port);
        try {
            issuer.start();
        } finally {
            issuer.stop();
        }
        return new UpstreamServer(apiServer, etcd, certificates, directory.resolve("other"), port);
    }

    private static BenchmarkReport measure(
            List<ServerUnderTest> servers, BenchmarkArguments arguments)
            throws IOException, InterruptedException {
        var warm = new WarmRequestMeasurements(servers, arguments);
        var starts = new ColdStartMeasurements(servers, arguments);
        var reports = new ArrayList<BenchmarkReport>();
        for (String part : arguments.text("what", PARTS).split(",", -1)) {
            try {
                reports.add(
                        switch (part) {
                            case "configmaps" -> warm.measure(BenchmarkResource.CONFIG_MAPS);
                            case "custom" -> warm.measure(BenchmarkResource.CUSTOM);
                            case "cold" -> starts.measureColdStart();
                            case "restart" -> starts.measureRestart();
                            default ->
                                    throw new IllegalArgumentException(
                                            "--what takes " + PARTS + ", not " + part);
                        });
            } finally {
                for (var server : servers) {
                    server.reset();
                }
            }
        }
        reports.stream().skip(1).forEach(reports.getFirst()::addTable);
        return reports.getFirst();
    }
}
