package dev.kaptan.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.scheduler.TestNodes;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;

import org.junit.jupiter.api.Test;

import java.util.List;

class DeviceInventoryTest {
    private static ResourceSlice slice(String node, String devices) {
        return DeviceFixtures.read(
                """
                metadata: {name: %1$s}
                spec: {driver: gpu.example.com, nodeName: %1$s, devices: [%2$s],
                  pool: {name: %1$s, generation: 1, resourceSliceCount: 1}}
                """
                        .formatted(node, devices),
                ResourceSlice.class);
    }

    @Test
    void reparsesOnlyPoolsWhoseSlicesChanged() {
        var same = slice("a", "{name: one}");
        var before =
                DeviceInventory.of(
                        List.of(same, slice("b", "{name: one}"), slice("c", "{name: one}")));
        var after = before.withSlices(List.of(same, slice("b", "{name: one}, {name: two}")));
        assertThat(after.on(TestNodes.node("a")).getFirst())
                .isSameAs(before.on(TestNodes.node("a")).getFirst());
        assertThat(after.on(TestNodes.node("b"))).hasSize(2);
        assertThat(after.on(TestNodes.node("c"))).isEmpty();
        assertThat(before.on(TestNodes.node("b"))).hasSize(1);
    }
}
