package dev.kaptan.robustness.run;

import java.time.Duration;

/**
 * The amount of traffic in a round.
 *
 * @param clients the number of concurrent clients
 * @param pause the mean time between a client's response and its next call
 * @param watchers the number of watchers, not counting each member's watcher of all keys
 * @param time the duration of traffic and faults, excluding recovery and checks
 */
public record LoadProfile(int clients, Duration pause, int watchers, Duration time) {

    public LoadProfile {
        if (clients < 1 || watchers < 0 || !time.isPositive()) {
            throw new IllegalArgumentException(
                    "a round needs a client and a positive duration: "
                            + clients
                            + " clients, "
                            + watchers
                            + " watchers, "
                            + time);
        }
    }

    /**
     * Returns the default load: enough for conflicts on every key, yet light enough for two cores.
     */
    public static LoadProfile defaults() {
        return new LoadProfile(8, Duration.ofMillis(30), 4, Duration.ofSeconds(20));
    }

    public LoadProfile withDuration(Duration other) {
        return new LoadProfile(clients, pause, watchers, other);
    }
}
