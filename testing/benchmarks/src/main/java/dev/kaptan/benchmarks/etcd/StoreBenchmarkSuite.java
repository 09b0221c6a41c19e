package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What is measured, one thing after another. */
final class StoreBenchmarkSuite {

    private static final String ALL = "put,txn,get,range,watch,rest";
    private static final int WARM_UP_CLIENTS = 64;

    private final List<String> what;
    private final List<Integer> clients;
    private final int rounds;
    private final Duration time;
    private final Duration warmUp;
    private final int watchers;
    private final int keysAtRest;
    private final Duration settling;

    StoreBenchmarkSuite(BenchmarkArguments arguments) {
        what = List.of(arguments.text("what", ALL).split(",", -1));
        clients = arguments.numbers("clients", "1,16,64,256");
        rounds = arguments.number("rounds", 3);
        time = Duration.ofSeconds(arguments.number("seconds", 4));
        warmUp = Duration.ofSeconds(arguments.number("warm-up", 15));
        watchers = arguments.number("watchers", 1000);
        keysAtRest = arguments.number("keys", 100_000);
        settling = Duration.ofMinutes(arguments.number("settle", 3));
    }

    BenchmarkReport run(List<StoreUnderTest> contestants) throws IOException, InterruptedException {
        for (var contestant : contestants) {
            prepare(contestant.calls());
        }
        var sideBySide = new StoreComparison(contestants, rounds, time);
        for (int atOnce : clients) {
            for (var kind : CallType.values()) {
                if (what.contains(kind.word())) {
                    sideBySide.compare(kind.word(), atOnce, round(kind, atOnce));
                }
            }
        }
        if (what.contains("watch")) {
            sideBySide.compare("write to %d watchers".formatted(watchers), 1, this::fanOut);
        }
        var report = sideBySide.report();
        if (what.contains("rest")) {
            report.followedBy(atRest(contestants));
        }
        for (var contestant : contestants) {
            contestant.calls().clear();
        }
        return report;
    }

    /** Fills the store and lets both ends' compilers see every call. */
    private void prepare(StoreOperations calls) throws InterruptedException {
        calls.clear();
        ClosedLoopLoad.times(StoreOperations.KEYS, WARM_UP_CLIENTS, calls::fill);
        for (var kind : CallType.values()) {
            ClosedLoopLoad.during(warmUp.dividedBy(CallType.values().length), WARM_UP_CLIENTS, kind.of(calls));
        }
    }

    private static StoreUnderTest.StoreWorkload round(CallType kind, int clients) {
        return (contestant, time) -> ClosedLoopLoad.during(time, clients, kind.of(contestant.calls()));
    }

    private ClosedLoopLoad.LoadResult fanOut(StoreUnderTest contestant, Duration time) throws InterruptedException {
        try (var fanOut = EtcdWatchFanOut.open(contestant.channels(), watchers)) {
            return fanOut.run(time);
        }
    }

    private BenchmarkReport atRest(List<StoreUnderTest> contestants) throws IOException, InterruptedException {
        var alone = contestants.stream().filter(each -> each.members().size() == 1).toList();
        return new IdleStoreMeasurement(keysAtRest, settling).run(alone);
    }

    private enum CallType {
        PUT,
        TXN,
        GET,
        RANGE;

        String word() {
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
