package dev.kaptan.cli.neighbours;

import org.junit.jupiter.api.Tag;

/** Runs the noisy neighbor scenario on simulated containers, in every build. */
@Tag("nightly")
class NoisyNeighborTest extends NoisyNeighborScenario {

    @Override
    MultiTenantCluster start() throws Exception {
        return MultiTenantCluster.simulated();
    }
}
