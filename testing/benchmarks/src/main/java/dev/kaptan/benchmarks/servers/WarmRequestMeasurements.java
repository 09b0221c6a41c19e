package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;

import java.io.IOException;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Measures requests on one resource while both servers are running. Each round uses its own
 * objects.
 */
final class WarmRequestMeasurements {

    private static final int LISTS = 3;
    private static final int GETS_PER_OBJECT = 4;
    private static final int CHANGES = 200;

    private final List<ServerUnderTest> servers;
    private final int warmUp;
    private final int rounds;
    private final int requests;
    private final int clients;
    private final int watchers;
    private List<ApiServerEndpoint> endpoints = List.of();

    /**
     * The result of one round.
     *
     * @param cpuMicros the CPU time of all the server's processes per request
     */
    private record RoundMeasurement(ClosedLoopLoad.LoadResult load, double cpuMicros) {}

    @FunctionalInterface
    private interface RoundWorkload {
        ClosedLoopLoad.LoadResult run(ApiServerEndpoint server, int round)
                throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface ObjectRequest {
        void send(RawHttpConnection connection, String name) throws IOException;
    }

    WarmRequestMeasurements(List<ServerUnderTest> servers, MeasurementOptions options) {
        this.servers = servers;
        warmUp = options.warmUp;
        rounds = options.rounds;
        requests = options.requests;
        clients = options.clients;
        watchers = options.watchers;
    }

    BenchmarkReport measure(BenchmarkResource benchmarkResource)
            throws IOException, InterruptedException {
        endpoints = List.of(servers.getFirst().start(), servers.getLast().start());
        for (var endpoint : endpoints) {
            benchmarkResource.install(endpoint);
        }
        var report =
                BenchmarkReport.of(
                        benchmarkResource.title(),
                        "Kaptan, per second",
                        "Other, per second",
                        "Rate ratio",
                        "p99 ratio",
                        "CPU ratio");
        onObjects(report, "create", 1, benchmarkResource::create);
        onObjects(report, "get", GETS_PER_OBJECT, benchmarkResource::get);
        onObjects(
                report,
                "merge patch",
                1,
                (to, name) -> benchmarkResource.patch(to, name, "patched"));
        onObjects(report, "server-side apply", 1, benchmarkResource::apply);
        compare(
                report,
                "list of " + (warmUp + rounds) * requests,
                LISTS,
                (server, _) -> load(server, 1, LISTS, (to, _) -> to.get(benchmarkResource.path())));
        compare(
                report,
                "events at " + watchers + " watchers",
                CHANGES * watchers,
                (server, round) ->
                        new WatchLatencyMeasurement(benchmarkResource, "watched-" + round, CHANGES)
                                .measure(server, watchers));
        report.addTable(
                BenchmarkReport.of("After these requests", "Kaptan", "Other", "Ratio")
                        .compare(
                                "Resident memory, MB",
                                List.of(servers.getFirst()),
                                List.of(servers.getLast()),
                                ServerUnderTest::residentMegabytes,
                                0));
        return report;
    }

    private void onObjects(
            BenchmarkReport report, String verb, int timesEach, ObjectRequest request)
            throws IOException, InterruptedException {
        int total = timesEach * requests;
        compare(
                report,
                verb,
                total,
                (server, round) ->
                        load(
                                server,
                                clients,
                                total,
                                (to, n) -> request.send(to, "o" + round + "-" + n % requests)));
    }

    private static ClosedLoopLoad.LoadResult load(
            ApiServerEndpoint server,
            int count,
            int total,
            ConnectedClients.NumberedRequest request)
            throws IOException, InterruptedException {
        try (var clients = new ConnectedClients(server, count)) {
            return clients.times(total, request);
        }
    }

    private void compare(BenchmarkReport report, String what, int total, RoundWorkload work)
            throws IOException, InterruptedException {
        var alternatingRounds =
                AlternatingRounds.of(
                        what,
                        warmUp,
                        rounds,
                        (server, round) -> {
                            double before = servers.get(server).cpuSeconds();
                            var load = work.run(endpoints.get(server), round);
                            double cpu = servers.get(server).cpuSeconds() - before;
                            return new RoundMeasurement(load, cpu * 1e6 / total);
                        });
        ToDoubleFunction<RoundMeasurement> rate = each -> each.load().perSecond();
        int decimals = total == LISTS ? 1 : 0;
        report.row(
                what,
                MeasurementSample.of(alternatingRounds.own(), rate).summary(decimals),
                MeasurementSample.of(alternatingRounds.other(), rate).summary(decimals),
                alternatingRounds.ratio(rate),
                alternatingRounds.ratio(each -> each.load().p99Millis()),
                alternatingRounds.ratio(RoundMeasurement::cpuMicros));
    }
}
