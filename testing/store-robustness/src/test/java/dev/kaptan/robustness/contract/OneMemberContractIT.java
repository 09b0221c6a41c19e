package dev.kaptan.robustness.contract;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.ProcessCluster;

import java.nio.file.Path;
import java.util.Map;

class OneMemberContractIT extends StoreFixtureContract {

    @Override
    StoreFixture start(Path directory) throws Exception {
        var engine =
                new EngineUnderTest.KaptanEngine(System.getProperty("java.class.path"), Map.of());
        return new StoreFixture(new ProcessCluster(engine, 1, directory, PortAllocator.anyFree()));
    }
}
