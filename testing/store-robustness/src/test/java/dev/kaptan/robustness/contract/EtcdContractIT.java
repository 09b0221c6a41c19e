package dev.kaptan.robustness.contract;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.ProcessCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the contract against upstream etcd as a control. A test that etcd fails is wrong. */
@Tag("nightly")
@EnabledIf(
        value = "isInstalled",
        disabledReason = "no etcd 3.5; tools/install-test-tools puts it there")
class EtcdContractIT extends StoreFixtureContract {

    static boolean isInstalled() {
        return Files.isExecutable(EngineUnderTest.EtcdEngine.INSTALLED);
    }

    @Override
    StoreFixture start(Path directory) throws Exception {
        return new StoreFixture(
                new ProcessCluster(
                        new EngineUnderTest.EtcdEngine(EngineUnderTest.EtcdEngine.INSTALLED),
                        3,
                        directory,
                        PortAllocator.anyFree()));
    }
}
