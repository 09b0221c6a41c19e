package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares DNS lookups of Services with dnsmasq serving the same names from a file, in alternating
 * rounds.
 */
public final class ServiceDnsBenchmark implements Benchmark {

    /** The result of one server in one round. */
    private record RoundResult(ClosedLoopLoad.LoadResult load, double cpuMicros) {

        static RoundResult of(DnsClients clients, Duration time) throws InterruptedException {
            double before = clients.server().cpuSeconds();
            var load = clients.during(time);
            double cpu = clients.server().cpuSeconds() - before;
            double responses = load.perSecond() * time.toMillis() / 1e3;
            return new RoundResult(load, cpu / responses * 1e6);
        }
    }

    @Override
    public String name() {
        return "dns";
    }

    @Override
    public String summary() {
        return "DNS lookups of Services, compared with dnsmasq: --dnsmasq=dnsmasq --services=1000"
                + " --clients=16 --rounds=5 --seconds=3 --warm-up=8 (unmeasured rounds)";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws Exception {
        var services = new SampleServices(arguments.number("services", 1_000));
        int clients = arguments.number("clients", 16);
        int rounds = arguments.number("rounds", 5);
        int warmUp = arguments.number("warm-up", 8);
        var time = Duration.ofSeconds(arguments.number("seconds", 3));
        var program = arguments.text("dnsmasq", "dnsmasq");
        var directory = Files.createTempDirectory("kaptan-dns");
        var own = new ArrayList<RoundResult>();
        var others = new ArrayList<RoundResult>();
        try (var api = FakeServiceApiServer.of(services);
                var kaptan = DnsServerProcess.kaptan(api.url());
                var dnsmasq = DnsServerProcess.dnsmasq(program, services, directory);
                var here = new DnsClients(kaptan, services, clients);
                var there = new DnsClients(dnsmasq, services, clients)) {
            here.awaitReady();
            there.awaitReady();
            for (int i = -warmUp; i < rounds; i++) {
                var round = RoundResult.of(here, time);
                var other = RoundResult.of(there, time);
                System.err.println(i + " " + round + " " + other);
                if (i >= 0) {
                    own.add(round);
                    others.add(other);
                }
            }
        } finally {
            remove(directory);
        }
        return report(own, others);
    }

    private static void remove(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve("hosts"));
        Files.delete(directory);
    }

    private static BenchmarkReport report(List<RoundResult> own, List<RoundResult> others) {
        return BenchmarkReport.of("what", "kaptan", "dnsmasq", "times")
                .compare("responses per second", own, others, round -> round.load().perSecond(), 0)
                .compare("p50, ms", own, others, round -> round.load().p50Millis(), 2)
                .compare("p99, ms", own, others, round -> round.load().p99Millis(), 2)
                .compare("server CPU, us per response", own, others, RoundResult::cpuMicros, 1);
    }
}
