package dev.kaptan.robustness.run;

import java.time.Duration;

/**
 * The amount of traffic in a round.
 *
 * @param clients number of concurrent clients
 * @param pause mean time between a client's answer and its next call
 * @param watchers in addition to one at each member that watches everything
 * @param time of traffic and faults, without recovery and checks
 */
public record LoadProfile(int clients, Duration pause, int watchers, Duration time) {

    public LoadProfile {
        if (clients < 1 || watchers < 0 || !time.isPositive()) {
            throw new IllegalArgumentException(
                    "a round needs a client and a time: "
                            + clients
                            + " clients, "
                            + watchers
                            + " watchers, "
                            + time);
        }
    }

    /** Enough for conflicts on every key, yet bearable for two cores. */
    public static LoadProfile usual() {
        return new LoadProfile(8, Duration.ofMillis(30), 4, Duration.ofSeconds(20));
    }

    public LoadProfile lasting(Duration other) {
        return new LoadProfile(clients, pause, watchers, other);
    }
}
