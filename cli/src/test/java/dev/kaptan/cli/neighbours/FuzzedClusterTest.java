package dev.kaptan.cli.neighbours;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.nio.file.Path;

/**
 * Starts every controller, the scheduler, the node agent and the node network on a cluster with
 * thousands of fuzzed objects, generated from the schemas and accepted by the API server.
 */
@Tag("nightly")
class FuzzedClusterTest {

    private static final int OBJECTS = Integer.getInteger("kaptan.neighbours.odd", 3_000);

    @Test
    void ordinaryWorkloadsFinishInTimeAmongThousandsOfFuzzedObjects() throws Exception {
        try (var errorCollector = LoggedErrorCollector.collect();
                var tenantCluster = MultiTenantCluster.simulated(FuzzedClusterTest::fill);
                var network = new NodeNetworkFixture(tenantCluster.kubeconfig());
                var work = new BaselineWorkload(tenantCluster);
                var canary = new CanaryClient(tenantCluster)) {
            work.runToCompletion("ordinary", network);
            canary.awaitHealthyRound();
            errorCollector.assertNone();
        }
    }

    private static void fill(URI server, Path kubeconfig) throws Exception {
        try (var loud = new NoisyTenant(server, kubeconfig)) {
            // The ServiceAccount controller has not started yet, and Pods are rejected without this
            // account.
            loud.create(
                    "/api/v1/namespaces/loud/serviceaccounts",
                    "{\"metadata\": {\"name\": \"default\"}}");
            new ObjectFuzzer(NoisyNeighborScenario.SEED, loud).create(loud, OBJECTS);
        }
    }
}
