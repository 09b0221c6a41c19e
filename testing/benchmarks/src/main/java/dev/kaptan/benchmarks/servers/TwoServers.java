package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Arguments;
import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.Report;
import dev.kaptan.benchmarks.process.Folders;
import dev.kaptan.benchmarks.process.Launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** This checkout's cluster in turn with kube-apiserver and etcd, or with another checkout's. */
public final class TwoServers implements Benchmark {

    private static final String PARTS = "configmaps,custom,cold,restart";
    private static final int PORTS_OF_A_SERVER = 100;

    @Override
    public String name() {
        return "servers";
    }

    @Override
    public String summary() {
        return "requests, watches and starts in turn with another server, both started here:"
                + " --apiserver=BINARY --etcd=BINARY, or --launcher=FILE (kaptan of another"
                + " checkout); --what="
                + PARTS
                + " --rounds=3 --warm-up=4 (rounds that do not count) --requests=4000 --clients=16"
                + " --watchers=100 --objects=100000 --port=16443";
    }

    @Override
    public Report run(Arguments arguments) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("kaptan-benchmark");
        try {
            int port = arguments.number("port", 16443);
            var own = kaptan(Launcher.OWN, folder.resolve("own"), port);
            var other = other(arguments, folder, port + PORTS_OF_A_SERVER);
            return measure(List.of(own, other), arguments);
        } finally {
            Folders.delete(folder);
        }
    }

    private static Server kaptan(Path script, Path data, int port) {
        return new KaptanServer(new Launcher(script, data, port, port + PORTS_OF_A_SERVER / 2));
    }

    private static Server other(Arguments arguments, Path folder, int port)
            throws IOException, InterruptedException {
        String launcher = arguments.text("launcher", "");
        if (!launcher.isEmpty()) {
            return kaptan(Path.of(launcher), folder.resolve("other"), port);
        }
        var apiServer = Path.of(arguments.required("apiserver"));
        var etcd = Path.of(arguments.required("etcd"));
        var certificates = folder.resolve("certificates");
        var issuer = kaptan(Launcher.OWN, certificates, port);
        try {
            issuer.start();
        } finally {
            issuer.stop();
        }
        return new UpstreamServer(apiServer, etcd, certificates, folder.resolve("other"), port);
    }

    private static Report measure(List<Server> servers, Arguments arguments)
            throws IOException, InterruptedException {
        var warm = new WarmRequests(servers, arguments);
        var starts = new Starts(servers, arguments);
        var reports = new ArrayList<Report>();
        for (String part : arguments.text("what", PARTS).split(",", -1)) {
            try {
                reports.add(
                        switch (part) {
                            case "configmaps" -> warm.measure(Kind.CONFIG_MAPS);
                            case "custom" -> warm.measure(Kind.CUSTOM);
                            case "cold" -> starts.cold();
                            case "restart" -> starts.full();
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
        reports.stream().skip(1).forEach(reports.getFirst()::followedBy);
        return reports.getFirst();
    }
}
