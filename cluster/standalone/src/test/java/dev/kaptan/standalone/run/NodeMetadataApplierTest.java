package dev.kaptan.standalone.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.join.NodeRoles;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Taint;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class NodeMetadataApplierTest {
    private static final Taint FOREIGN = new Taint("NoSchedule", "theirs", null, null);

    @Test
    void removesOnlyWhatTheOptionsHadSet() {
        var node =
                new NodeBuilder()
                        .withNewMetadata()
                        .withName("a")
                        .addToLabels("theirs", "1")
                        .endMetadata()
                        .withNewSpec()
                        .withTaints(FOREIGN)
                        .endSpec()
                        .build();
        var config =
                ClusterConfig.DEFAULTS
                        .withList(
                                ClusterSetting.NODE_LABEL, List.of("zone=x@a", "zone=y@b", "all="))
                        .withList(
                                ClusterSetting.NODE_TAINT,
                                List.of("gpu=1:NoSchedule@a", "old:NoExecute"));

        var first = NodeMetadataApplier.configured(node, config, true);
        assertThat(first.getMetadata().getLabels())
                .isEqualTo(
                        Map.of("theirs", "1", "zone", "x", "all", "", NodeRoles.CONTROL_PLANE, ""));
        assertThat(first.getSpec().getTaints())
                .extracting(Taint::getKey)
                .containsExactly("theirs", "gpu", "old");
        assertThat(NodeMetadataApplier.configured(first, config, true)).isEqualTo(first);

        var changed = ClusterConfig.DEFAULTS.with(ClusterSetting.NODE_TAINT, "gpu=2:NoSchedule");
        var second = NodeMetadataApplier.configured(first, changed, true);
        assertThat(second.getMetadata().getLabels())
                .containsOnlyKeys("theirs", NodeRoles.CONTROL_PLANE);
        assertThat(second.getSpec().getTaints())
                .containsExactly(FOREIGN, new Taint("NoSchedule", "gpu", null, "2"));
    }
}
