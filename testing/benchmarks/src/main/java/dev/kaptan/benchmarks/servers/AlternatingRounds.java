package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.MeasurementSample;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The per-round results of several servers, which take turns running first.
 *
 * @param byServer begins with this checkout's server, and ends with the one to compare with
 */
record AlternatingRounds<T>(List<List<T>> byServer) {

    /** The work of one server in one round. */
    @FunctionalInterface
    interface RoundTask<T> {
        /** Runs one round. {@code server} is an index of {@link AlternatingRounds#byServer}. */
        T run(int server, int round) throws IOException, InterruptedException;
    }

    /** Runs the task on this checkout's server and on one other. */
    static <T> AlternatingRounds<T> of(String what, int warmUp, int rounds, RoundTask<T> task)
            throws IOException, InterruptedException {
        return of(what, 2, warmUp, rounds, task);
    }

    /**
     * Runs the task on each server, first for {@code warmUp} unmeasured rounds, then for {@code
     * rounds} measured ones.
     */
    static <T> AlternatingRounds<T> of(
            String what, int servers, int warmUp, int rounds, RoundTask<T> task)
            throws IOException, InterruptedException {
        var results = AlternatingRounds.<T>empty(servers);
        for (int round = 0; round < warmUp + rounds; round++) {
            for (int turn = 0; turn < servers; turn++) {
                int server = (round + turn) % servers;
                T result = task.run(server, round);
                System.err.println(
                        what + ", round " + round + ", server " + server + ": " + result);
                if (round >= warmUp) {
                    results.byServer.get(server).add(result);
                }
            }
        }
        return results;
    }

    static <T> AlternatingRounds<T> empty(int servers) {
        return new AlternatingRounds<>(
                Stream.<List<T>>generate(ArrayList::new).limit(servers).toList());
    }

    List<T> own() {
        return byServer.getFirst();
    }

    List<T> other() {
        return byServer.getLast();
    }

    /** Returns a summary of the per-round ratio of this checkout's metric to the other server's. */
    String ratio(ToDoubleFunction<T> metric) {
        return MeasurementSample.ratio(own(), other(), metric).summary();
    }
}
