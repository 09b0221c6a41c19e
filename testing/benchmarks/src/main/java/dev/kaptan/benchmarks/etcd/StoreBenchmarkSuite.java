package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Runs the selected store measurements in sequence. */
final class StoreBenchmarkSuite {

    private static final String ALL = "put,txn,get,range,watch,rest";
    private static final int WARM_UP_CLIENTS = 64;

    private final List<String> what;
    private final List<Integer> clients;
    private final int rounds;
    private final Duration time;
    private final Duration warmUp;
    private final int watchers;
    private final int idleKeys;
    private final Duration settling;

    StoreBenchmarkSuite(BenchmarkArguments arguments) {
        what = List.of(arguments.text("what", ALL).split(",", -1));
        clients = arguments.numbers("clients", "1,16,64,256");
        rounds = arguments.number("rounds", 3);
        time = Duration.ofSeconds(arguments.number("seconds", 4));
        warmUp = Duration.ofSeconds(arguments.number("warm-up", 15));
        watchers = arguments.number("watchers", 1000);
        idleKeys = arguments.number("keys", 100_000);
        settling = Duration.ofMinutes(arguments.number("settle", 3));
    }

    BenchmarkReport run(List<StoreUnderTest> stores) throws IOException, InterruptedException {
        for (var store : stores) {
            prepare(store.calls());
        }
        var storeComparison = new StoreComparison(stores, rounds, time);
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

    /** Fills the store and runs every call to warm up the JIT compilers of client and server. */
    private void prepare(StoreOperations calls) throws InterruptedException {
        calls.clear();
        ClosedLoopLoad.times(StoreOperations.KEYS, WARM_UP_CLIENTS, calls::fill);
        for (var callType : CallType.values()) {
            ClosedLoopLoad.during(
                    warmUp.dividedBy(CallType.values().length),
                    WARM_UP_CLIENTS,
                    callType.of(calls));
        }
    }

    private static StoreUnderTest.StoreWorkload round(CallType callType, int clients) {
        return (store, time) -> ClosedLoopLoad.during(time, clients, callType.of(store.calls()));
    }

    private ClosedLoopLoad.LoadResult fanOut(StoreUnderTest store, Duration time)
            throws InterruptedException {
        try (var fanOut = EtcdWatchFanOut.open(store.channels(), watchers)) {
            return fanOut.run(time);
        }
    }

    private BenchmarkReport measureIdle(List<StoreUnderTest> stores)
            throws IOException, InterruptedException {
        var alone = stores.stream().filter(each -> each.members().size() == 1).toList();
        return new IdleStoreMeasurement(idleKeys, settling).run(alone);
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
