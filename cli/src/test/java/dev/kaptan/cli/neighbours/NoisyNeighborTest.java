package dev.kaptan.cli.neighbours;

/** In every build, on simulated containers. */
class NoisyNeighborTest extends NoisyNeighborScenario {

    @Override
    MultiTenantCluster start() throws Exception {
        return MultiTenantCluster.simulated();
    }
}
