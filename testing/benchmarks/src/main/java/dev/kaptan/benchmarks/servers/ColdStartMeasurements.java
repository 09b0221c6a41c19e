package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Measures servers right after startup. Only one server runs at a time. */
final class ColdStartMeasurements {

    private static final Duration COLD_PERIOD = Duration.ofSeconds(20);
    private static final BenchmarkResource KIND = BenchmarkResource.CONFIG_MAPS;

    private final List<ServerUnderTest> servers;
    private final int rounds;
    private final int clients;
    private final int objects;

    record RestartResult(double seconds, long megabytes) {}

    ColdStartMeasurements(List<ServerUnderTest> servers, int rounds, int clients, int objects) {
        this.servers = servers;
        this.rounds = rounds;
        this.clients = clients;
        this.objects = objects;
    }

    /** Measures create requests on a newly started server, from the moment it is ready. */
    BenchmarkReport measureColdStart() throws IOException, InterruptedException {
        var alternatingRounds =
                AlternatingRounds.of(
                        "cold", 0, rounds, (server, _) -> firstCreates(servers.get(server)));
        return BenchmarkReport.of(
                        "The first " + COLD_PERIOD.toSeconds() + " s", "Kaptan", "Other", "Ratio")
                .compare(
                        "Creates per second",
                        alternatingRounds.own(),
                        alternatingRounds.other(),
                        ClosedLoopLoad.LoadResult::perSecond,
                        0)
                .compare(
                        "p99, ms",
                        alternatingRounds.own(),
                        alternatingRounds.other(),
                        ClosedLoopLoad.LoadResult::p99Millis,
                        1);
    }

    private ClosedLoopLoad.LoadResult firstCreates(ServerUnderTest server)
            throws IOException, InterruptedException {
        try (var all = new ConnectedClients(server.start(), clients)) {
            return all.during(COLD_PERIOD, ColdStartMeasurements::create);
        } finally {
            server.reset();
        }
    }

    /** Measures the time from restarting a server with many objects until it has listed them. */
    AlternatingRounds<RestartResult> restarts() throws IOException, InterruptedException {
        for (var server : servers) {
            try (var all = new ConnectedClients(server.start(), clients)) {
                all.times(objects, ColdStartMeasurements::create);
            }
            server.stop();
        }
        return AlternatingRounds.of(
                "restart", servers.size(), 0, rounds, (server, _) -> restart(servers.get(server)));
    }

    BenchmarkReport measureRestart() throws IOException, InterruptedException {
        var alternatingRounds = restarts();
        return BenchmarkReport.of(
                        "A restart with " + objects + " objects", "Kaptan", "Other", "Ratio")
                .compare(
                        "Until they are listed, s",
                        alternatingRounds.own(),
                        alternatingRounds.other(),
                        RestartResult::seconds,
                        1)
                .compare(
                        "Resident memory, MB",
                        alternatingRounds.own(),
                        alternatingRounds.other(),
                        RestartResult::megabytes,
                        0);
    }

    private static RestartResult restart(ServerUnderTest server)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        server.start().await(KIND.path() + "?labelSelector=of-no-object");
        var restart =
                new RestartResult((System.nanoTime() - begin) / 1e9, server.residentMegabytes());
        server.stop();
        return restart;
    }

    private static void create(RawHttpConnection connection, int number) throws IOException {
        KIND.create(connection, "o" + number);
    }
}
