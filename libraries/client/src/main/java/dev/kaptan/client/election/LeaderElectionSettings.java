package dev.kaptan.client.election;

import java.time.Duration;

/**
 * The settings of a leader election.
 *
 * @param namespace the namespace of the Lease
 * @param name the name of the Lease
 * @param identity the name of this process, unique among the candidates
 * @param leaseDuration how long candidates wait after the leader's last renewal
 * @param renewDeadline how long the leader tries to renew before it gives up
 * @param renewInterval how often the leader renews
 * @param retryPeriod how often a candidate checks the Lease, and a leader retries after a failure
 */
public record LeaderElectionSettings(
        String namespace,
        String name,
        String identity,
        Duration leaseDuration,
        Duration renewDeadline,
        Duration renewInterval,
        Duration retryPeriod) {
    public LeaderElectionSettings {
        requireLess("renewDeadline", renewDeadline, "leaseDuration", leaseDuration);
        requireLess("renewInterval", renewInterval, "renewDeadline", renewDeadline);
        requireLess("retryPeriod", retryPeriod, "renewDeadline", renewDeadline);
    }

    /**
     * Creates settings with upstream's 15 s lease duration, 10 s renew deadline and 2 s retry
     * period. The leader renews only every 5 s to reduce writes, which still leaves time for two
     * retries before the deadline.
     */
    public static LeaderElectionSettings upstream(String namespace, String name, String identity) {
        return new LeaderElectionSettings(
                namespace,
                name,
                identity,
                Duration.ofSeconds(15),
                Duration.ofSeconds(10),
                Duration.ofSeconds(5),
                Duration.ofSeconds(2));
    }

    private static void requireLess(String small, Duration less, String big, Duration more) {
        if (less.compareTo(more) >= 0) {
            throw new IllegalArgumentException(
                    small + " " + less + " must be shorter than " + big + " " + more);
        }
    }
}
