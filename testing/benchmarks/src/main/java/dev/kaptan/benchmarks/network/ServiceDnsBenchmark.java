package dev.kaptan.benchmarks.network;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.helpers.net.IpFamily;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Compares Kaptan's DNS server with CoreDNS on the same Service names, in alternating rounds. */
@Command(name = "dns", description = "DNS lookups of Services, compared with CoreDNS")
public final class ServiceDnsBenchmark implements Benchmark {

    /** The result of one server in one round. */
    private record RoundResult(ClosedLoopLoad.LoadResult load, double cpuMicros) {

        static RoundResult of(DnsLoadClient clients, Duration time) throws IOException {
            double before = clients.server().cpuSeconds();
            var load = clients.during(time);
            double cpu = clients.server().cpuSeconds() - before;
            double responses = load.perSecond() * time.toMillis() / 1e3;
            return new RoundResult(load, cpu / responses * 1e6);
        }
    }

    @Option(names = "--in-flight")
    private int inFlight = 32;

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--warm-up", description = "Unmeasured rounds")
    private int warmUp = 4;

    @Option(names = "--coredns")
    private Path program = Path.of("/usr/local/lib/kaptan-test/coredns/bin/coredns");

    @Option(names = "--services")
    private int serviceCount = 1_000;

    @Option(names = "--seconds")
    private int seconds = 3;

    @Override
    public BenchmarkReport run() throws Exception {
        var services = new SampleServices(serviceCount, List.of(IpFamily.IPV4));
        var time = Duration.ofSeconds(seconds);
        var corefile = Files.createTempFile("Corefile", "");
        var own = new ArrayList<RoundResult>();
        var others = new ArrayList<RoundResult>();
        try (var api = FakeServiceApiServer.of(services);
                var kaptan = DnsServerProcess.kaptan(api.url());
                var coreDns = DnsServerProcess.coreDns(program, api.url(), corefile);
                var here = new DnsLoadClient(kaptan, services, inFlight);
                var there = new DnsLoadClient(coreDns, services, inFlight)) {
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
            Files.delete(corefile);
        }
        return report(own, others);
    }

    private static BenchmarkReport report(List<RoundResult> own, List<RoundResult> others) {
        return BenchmarkReport.of("Measurement", "Kaptan", "CoreDNS", "Ratio")
                .compare("Responses per second", own, others, round -> round.load().perSecond(), 0)
                .compare("p50, ms", own, others, round -> round.load().p50Millis(), 2)
                .compare("p99, ms", own, others, round -> round.load().p99Millis(), 2)
                .compare("Server CPU, us per response", own, others, RoundResult::cpuMicros, 1);
    }
}
