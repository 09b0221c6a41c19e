package dev.kaptan.cli.neighbours;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.nio.file.Path;

/**
 * Every controller, the scheduler, the node agent and the network of a host start on a cluster that
 * has thousands of odd objects: generated from the schemas, accepted by the API server.
 */
@Tag("proof")
class FuzzedClusterTest {

    private static final int OBJECTS = Integer.getInteger("kaptan.neighbours.odd", 3_000);

    @Test
    void ordinaryWorkIsDoneInTimeAmongThousandsOfOddObjects() throws Exception {
        try (var complaints = LoggedErrorCollector.collect();
                var neighbourhood = MultiTenantCluster.simulated(FuzzedClusterTest::fill);
                var network = new NodeNetworkFixture(neighbourhood.kubeconfig());
                var work = new BaselineWorkload(neighbourhood);
                var canary = new CanaryClient(neighbourhood)) {
            work.isDone("ordinary", network);
            canary.sings();
            complaints.areNone();
        }
    }

    private static void fill(URI server, Path kubeconfig) throws Exception {
        try (var loud = new NoisyTenant(server, kubeconfig)) {
            // Its controller has not started yet, and no Pod is accepted without it.
            loud.create(
                    "/api/v1/namespaces/loud/serviceaccounts",
                    "{\"metadata\": {\"name\": \"default\"}}");
            new ObjectFuzzer(NoisyNeighborScenario.SEED, loud).create(loud, OBJECTS);
        }
    }
}
