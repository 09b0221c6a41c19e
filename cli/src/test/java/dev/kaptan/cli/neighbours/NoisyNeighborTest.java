package dev.kaptan.cli.neighbours;

/** Runs the noisy neighbor scenario on simulated containers, in every build. */
class NoisyNeighborTest extends NoisyNeighborScenario {

    @Override
    MultiTenantCluster start() throws Exception {
        return MultiTenantCluster.simulated();
    }
}
