package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Runs the selected store measurements in sequence. */
final class StoreBenchmarkSuite {

    private static final String ALL = "put,txn,get,range,watch,rest";
    private static final int WARM_UP_CLIENTS = 64;

    @Option(names = "--what", split = ",")
    private List<String> what = List.of(ALL.split(",", -1));

    @Option(names = "--clients", split = ",")
    private List<Integer> clients = List.of(1, 16, 64, 256);

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--seconds")
    private int seconds = 4;

    @Option(names = "--warm-up")
    private int warmUpSeconds = 15;

    @Option(names = "--watchers")
    private int watchers = 1000;

    @Option(names = "--keys")
    private int idleKeys = 100_000;

    @Option(names = "--settle")
    private int settlingMinutes = 3;

    int maxClients() {
        return Math.max(64, Collections.max(clients));
    }

    BenchmarkReport run(List<StoreUnderTest> stores) throws IOException, InterruptedException {
        for (var store : stores) {
            prepare(store.calls());
        }
        var storeComparison = new StoreComparison(stores, rounds, Duration.ofSeconds(seconds));
        for (int concurrency : clients) {
            for (var callType : CallType.values()) {
                if (what.contains(callType.argumentName())) {
                    storeComparison.compare(
                            callType.argumentName(), concurrency, round(callType, concurrency));
                }
            }
        }
        if (what.contains("watch")) {
            storeComparison.compare("write to %d watchers".formatted(watchers), 1, this::fanOut);
        }
        var report = storeComparison.report();
        if (what.contains("rest")) {
            report.addTable(measureIdle(stores));
        }
        for (var store : stores) {
            store.calls().clear();
        }
        return report;
    }

    /** Fills the store and sends every type of request, to warm up the client and server JITs. */
    private void prepare(StoreOperations calls) throws InterruptedException {
        calls.clear();
        ClosedLoopLoad.times(StoreOperations.KEYS, WARM_UP_CLIENTS, calls::fill);
        for (var callType : CallType.values()) {
            ClosedLoopLoad.during(
                    Duration.ofSeconds(warmUpSeconds).dividedBy(CallType.values().length),
                    WARM_UP_CLIENTS,
                    callType.of(calls));
        }
    }

    private static StoreUnderTest.StoreWorkload round(CallType callType, int clients) {
        return (store, time) -> ClosedLoopLoad.during(time, clients, callType.of(store.calls()));
    }

    private ClosedLoopLoad.LoadResult fanOut(StoreUnderTest store, Duration time)
            throws InterruptedException {
        try (var fanOut = EtcdWatchFanOutMeasurement.open(store.channels(), watchers)) {
            return fanOut.run(time);
        }
    }

    private BenchmarkReport measureIdle(List<StoreUnderTest> stores)
            throws IOException, InterruptedException {
        var alone = stores.stream().filter(each -> each.members().size() == 1).toList();
        return new IdleStoreMeasurement(idleKeys, Duration.ofMinutes(settlingMinutes)).run(alone);
    }

    private enum CallType {
        PUT,
        TXN,
        GET,
        RANGE;

        String argumentName() {
            return name().toLowerCase(Locale.ROOT);
        }

        ClosedLoopLoad.LoadOperation of(StoreOperations calls) {
            return switch (this) {
                case PUT -> calls::put;
                case TXN -> calls::update;
                case GET -> calls::get;
                case RANGE -> calls::range;
            };
        }
    }
}
