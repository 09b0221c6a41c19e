package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.kaptan.cluster.KaptanCluster;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

class PreferCheapZoneTest {

    @Test
    void podsGoToTheCheapZone() {
        var builder = KaptanCluster.builder().inMemory().nodes(3);
        try (var cluster = builder.schedulerPlugin(new PreferCheapZone()).start()) {
            var client = cluster.client();
            cluster.stop("scheduler"); // so that it starts with the label in its cache
            client.nodes()
                    .withName("node-2")
                    .patch(
                            "{\"metadata\": {\"labels\": {\"topology.kubernetes.io/zone\":"
                                    + " \"cheap\"}}}");
            cluster.start();

            for (var name : new String[] {"a", "b", "c"}) {
                client.run().withName(name).withImage("nginx").done();
                var pod = client.pods().withName(name).waitUntilReady(1, TimeUnit.MINUTES);
                assertEquals("node-2", pod.getSpec().getNodeName());
            }
        }
    }
}
