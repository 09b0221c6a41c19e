package dev.kaptan.cli.neighbours;

import dev.kaptan.cli.it.NeedsEngine;

import org.junit.jupiter.api.Test;

/**
 * On a cluster of real containers and with ten times as many bad neighbours; runs only where it is
 * named.
 */
@NeedsEngine
class NoisyNeighborOnContainers extends NoisyNeighborScenario {

    @Override
    MultiTenantCluster start() {
        return MultiTenantCluster.real();
    }

    /** More than the heap of the cluster holds: it refuses further ones and lives on. */
    @Test
    void thousandsOfPodsThatNeverRun() throws Exception {
        String crowd =
                """
                {"metadata": {"name": "crowd"}, "spec": {
                  "replicas": 3000, "selector": {"matchLabels": {"app": "crowd"}},
                  "template": {"metadata": {"labels": {"app": "crowd"}}, "spec": {
                    "nodeSelector": {"nowhere": "true"},
                    "containers": [{"name": "c", "image": "busybox:1.36"}]}}}}
                """;
        String sets = "/apis/apps/v1/namespaces/loud/replicasets";
        loud().create(sets, crowd);
        canary().sings();
        loud().send("DELETE", sets + "/crowd", JSON, "");
        canary().sings();
    }
}
