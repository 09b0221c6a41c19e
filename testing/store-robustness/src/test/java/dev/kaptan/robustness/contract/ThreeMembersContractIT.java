package dev.kaptan.robustness.contract;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.ProcessCluster;

import org.junit.jupiter.api.Tag;

import java.nio.file.Path;
import java.util.Map;

/** Runs the contract against the last-started of three members, which is rarely the leader. */
@Tag("nightly")
class ThreeMembersContractIT extends StoreFixtureContract {

    @Override
    StoreFixture start(Path directory) throws Exception {
        var engine =
                new EngineUnderTest.KaptanEngine(System.getProperty("java.class.path"), Map.of());
        return new StoreFixture(new ProcessCluster(engine, 3, directory, PortAllocator.anyFree()));
    }
}
