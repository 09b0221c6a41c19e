package dev.kaptan.standalone.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeEngineTest {

    @Test
    void aSimulatedClusterHasPodRangesForAThousandNodes() {
        var engine = new NodeEngine.Simulated();

        assertThat(1 << (24 - engine.nodeRanges().prefix())).isGreaterThan(1000);
        assertThat(engine.nodeRanges().first()).isEqualTo(engine.podRange().first());
    }
}
