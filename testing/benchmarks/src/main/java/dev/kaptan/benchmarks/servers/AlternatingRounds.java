package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.MeasurementSample;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** What two servers gave in rounds of the same work, in which neither was always first. */
record AlternatingRounds<T>(List<T> own, List<T> other) {

    /** The work of one server in one round. */
    @FunctionalInterface
    interface RoundTask<T> {
        /**
         * @param server 0 for the own one, 1 for the other
         */
        T take(int server, int round) throws IOException, InterruptedException;
    }

    /**
     * @param warmUp how many rounds go before and do not count
     */
    static <T> AlternatingRounds<T> of(String what, int warmUp, int rounds, RoundTask<T> turn)
            throws IOException, InterruptedException {
        var turns = new AlternatingRounds<T>(new ArrayList<>(), new ArrayList<>());
        for (int round = 0; round < warmUp + rounds; round++) {
            for (int server : round % 2 == 0 ? List.of(0, 1) : List.of(1, 0)) {
                T result = turn.take(server, round);
                System.err.println(
                        what + ", round " + round + ", server " + server + ": " + result);
                if (round >= warmUp) {
                    (server == 0 ? turns.own : turns.other).add(result);
                }
            }
        }
        return turns;
    }

    /** How many times the other server's figure the own one is, round by round. */
    String ratio(ToDoubleFunction<T> figure) {
        return MeasurementSample.ofRatios(own, other, figure).summary(2);
    }
}
