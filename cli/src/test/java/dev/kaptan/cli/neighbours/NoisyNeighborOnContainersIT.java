package dev.kaptan.cli.neighbours;

import dev.kaptan.cli.it.NeedsEngine;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the noisy neighbor scenario on real containers, with ten times as many noisy clients. */
@NeedsEngine
@Tag("nightly")
class NoisyNeighborOnContainersIT extends NoisyNeighborScenario {

    @Override
    MultiTenantCluster start() {
        return MultiTenantCluster.real();
    }

    /** More Pods than fit in the cluster's heap: it rejects further ones and keeps running. */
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
        noisy().create(sets, crowd);
        canary().awaitHealthyRound();
        noisy().send("DELETE", sets + "/crowd", JSON, "");
        canary().awaitHealthyRound();
    }
}
