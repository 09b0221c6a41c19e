package dev.kaptan.cli.it;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

import java.util.Map;

/**
 * The base class of tests that run on their own single-node cluster, with the store that the
 * subclass chooses.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SingleNodeScenario {

    private final StoreBackend store;
    LaunchedCluster cluster;

    SingleNodeScenario(StoreBackend store) {
        this.store = store;
    }

    @BeforeAll
    void start() {
        cluster = LaunchedCluster.on(store, Map.of(), 1);
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }
}
