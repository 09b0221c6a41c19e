package dev.kaptan.cluster.memory;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.controller.ControllerSettings;
import dev.kaptan.controller.nodelifecycle.EvictionRates;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.scheduler.config.SchedulerConfig;
import dev.kaptan.scheduler.process.SchedulerSettings;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The settings of the controllers and the scheduler in a cluster in memory. */
final class InMemoryComponentSettings {

    /** The node monitor grace period: unlimited, because simulated nodes send no heartbeats. */
    private static final Duration NEVER = Duration.ofDays(100_000);

    private static final int MAX_CONCURRENT_WRITES = 16;
    private static final int TERMINATED_POD_THRESHOLD = 12_500;

    private InMemoryComponentSettings() {}

    /**
     * @param realNodes null if the nodes are simulated
     */
    static ControllerSettings controllers(
            ClusterIpFamily family, boolean servesPods, @Nullable RealNodes realNodes) {
        return new ControllerSettings(
                realNodes == null ? simulatedNetwork(family) : realNodes.network(),
                realNodes == null ? null : realNodes.rootCa(),
                null,
                MAX_CONCURRENT_WRITES,
                new ControllerSettings.NodeLifecycle(NEVER, EvictionRates.DEFAULT),
                TERMINATED_POD_THRESHOLD,
                servesPods,
                Set.of(),
                Plugins.NONE);
    }

    private static ControllerSettings.Network simulatedNetwork(ClusterIpFamily family) {
        return new ControllerSettings.Network(
                IpPrefix.parseOnePerFamily(
                        family.podRanges(IpPrefix.parseIpv4(SimulatedNodes.POD_RANGE))),
                IpPrefix.parseOnePerFamily(
                        family.serviceRanges(IpPrefix.parseIpv4("192.0.2.0/24"))),
                null);
    }

    /** Shortens the backoff, which a test would have to sit out in real time. */
    static SchedulerSettings scheduler() {
        var standard = SchedulerSettings.STANDARD;
        var config =
                new SchedulerConfig(
                        Duration.ofMillis(10),
                        Duration.ofMillis(100),
                        standard.config().profiles(),
                        List.of());
        return new SchedulerSettings(config, standard.parallelBindings(), Plugins.NONE);
    }
}
