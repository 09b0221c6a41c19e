package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.MeasurementSample;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The per-round results of this checkout's server and another one. The two take turns running
 * first.
 */
record AlternatingRounds<T>(List<T> own, List<T> other) {

    /** The work of one server in one round. */
    @FunctionalInterface
    interface RoundTask<T> {
        /** Runs one round. {@code server} is 0 for this checkout's server and 1 for the other. */
        T run(int server, int round) throws IOException, InterruptedException;
    }

    /**
     * Runs the task on both servers, first for {@code warmUp} unmeasured rounds, then for {@code
     * rounds} measured ones.
     */
    static <T> AlternatingRounds<T> of(String what, int warmUp, int rounds, RoundTask<T> task)
            throws IOException, InterruptedException {
        var alternatingRounds = new AlternatingRounds<T>(new ArrayList<>(), new ArrayList<>());
        for (int round = 0; round < warmUp + rounds; round++) {
            for (int server : round % 2 == 0 ? List.of(0, 1) : List.of(1, 0)) {
                T result = task.run(server, round);
                System.err.println(
                        what + ", round " + round + ", server " + server + ": " + result);
                if (round >= warmUp) {
                    (server == 0 ? alternatingRounds.own : alternatingRounds.other).add(result);
                }
            }
        }
        return alternatingRounds;
    }

    /** Returns a summary of the per-round ratio of this checkout's metric to the other server's. */
    String ratio(ToDoubleFunction<T> metric) {
        return MeasurementSample.ratio(own, other, metric).summary();
    }
}
