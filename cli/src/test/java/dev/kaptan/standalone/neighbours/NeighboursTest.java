package dev.kaptan.standalone.neighbours;

/** In every build, on simulated containers. */
class NeighboursTest extends NeighboursScenario {

    @Override
    Neighbourhood start() throws Exception {
        return Neighbourhood.simulated();
    }
}
