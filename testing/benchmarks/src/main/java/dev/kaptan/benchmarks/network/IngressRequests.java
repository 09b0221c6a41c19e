package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Arguments;
import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.Load;
import dev.kaptan.benchmarks.Report;
import dev.kaptan.benchmarks.process.Folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests through the proxy of Ingresses, in turn with nginx as a reverse proxy to the same Pods.
 */
public final class IngressRequests implements Benchmark {

    /** What a proxy came to in one round. */
    private record Round(Load.Result load, double cpuMicros, double megabytes) {

        /** With connections of its own: servers end those that rest for long. */
        static Round of(WebServer server, int clients, Duration time)
                throws IOException, InterruptedException {
            try (var connected = new WebClients(server, clients)) {
                double before = server.cpuSeconds();
                var load = connected.during(time);
                double cpu = server.cpuSeconds() - before;
                double requests = load.perSecond() * time.toMillis() / 1e3;
                return new Round(load, cpu / requests * 1e6, server.megabytes());
            }
        }
    }

    @Override
    public String name() {
        return "ingress";
    }

    @Override
    public String summary() {
        return "requests through the proxy of Ingresses beside nginx in turn: --nginx=nginx"
                + " --clients=32 --rounds=7 --seconds=3 --warm-up=50000 (requests that do not"
                + " count)";
    }

    @Override
    public Report run(Arguments arguments) throws Exception {
        var program = arguments.text("nginx", "nginx");
        int clients = arguments.number("clients", 32);
        int rounds = arguments.number("rounds", 7);
        int warmUp = arguments.number("warm-up", 50_000);
        var time = Duration.ofSeconds(arguments.number("seconds", 3));
        var own = new ArrayList<Round>();
        var others = new ArrayList<Round>();
        var directory = Files.createTempDirectory("kaptan-ingress");
        int port = WebServer.freePort();
        int second = WebServer.freePort();
        while (second == port) {
            second = WebServer.freePort();
        }
        try (var pods = WebServer.pods(program, sub(directory, "pods"), port, second);
                var listening = new WebClients(pods, 1);
                var kaptan = WebServer.own(port, second);
                var nginx = WebServer.nginx(program, sub(directory, "proxy"), port, second)) {
            warmUp(kaptan, clients, warmUp);
            warmUp(nginx, clients, warmUp);
            for (int i = 0; i < rounds; i++) {
                var round = Round.of(kaptan, clients, time);
                var other = Round.of(nginx, clients, time);
                System.err.println(i + " " + round + " " + other);
                own.add(round);
                others.add(other);
            }
        } finally {
            Folders.delete(directory);
        }
        return report(own, others);
    }

    private static void warmUp(WebServer server, int clients, int requests)
            throws IOException, InterruptedException {
        try (var connected = new WebClients(server, clients)) {
            connected.warmUp(requests);
        }
    }

    private static Path sub(Path directory, String name) throws IOException {
        return Files.createDirectory(directory.resolve(name));
    }

    private static Report report(List<Round> own, List<Round> others) {
        return Report.of("what", "kaptan", "nginx", "times")
                .compare("requests per second", own, others, round -> round.load().perSecond(), 0)
                .compare("p50, ms", own, others, round -> round.load().p50Millis(), 2)
                .compare("p99, ms", own, others, round -> round.load().p99Millis(), 2)
                .compare("proxy's CPU, us a request", own, others, Round::cpuMicros, 1)
                .compare("memory for the proxy, MB", own, others, Round::megabytes, 0);
    }
}
