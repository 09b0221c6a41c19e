package dev.kaptan.agent.csi;

import dev.kaptan.agent.testing.Eventually;
import dev.kaptan.csi.api.Csi.NodeGetInfoRequest;
import dev.kaptan.csi.driver.FakeCsiNodeService;
import static org.assertj.core.api.Assertions.assertThat;


import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Registration over real sockets, as node-driver-registrar sees it. */
class CsiRegistrationHandlerTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String NAME = "directory.example";

    @TempDir Path directory;
    private CsiNodeFixture world;
    private CsiNodeFixture.PluginPoller watch;

    @BeforeEach
    void make() {
        world = new CsiNodeFixture(directory.resolve("kubelet"));
        watch = world.watch();
    }

    @AfterEach
    void close() throws Exception {
        world.close();
    }

    private boolean isListed(String name) {
        watch.look();
        return world.api.csiNode().getSpec().getDrivers().stream()
                .anyMatch(driver -> driver.getName().equals(name));
    }

    @Test
    void tellsTheClusterOfADriverAndForgetsOneThatLeaves() throws Exception {
        var driver = world.start(NAME, world.directories("id-1").limitedTo(7));
        watch.look();
        assertThat(driver.registered().getPluginRegistered()).isTrue();
        assertThat(world.news.tryAcquire(1, TimeUnit.MINUTES)).as("Pods may wait for it").isTrue();
        var listed = world.api.csiNode().getSpec().getDrivers().getFirst();
        assertThat(listed.getNodeID()).isEqualTo("id-1");
        assertThat(listed.getTopologyKeys()).containsExactly(FakeCsiNodeService.TOPOLOGY);
        assertThat(listed.getAllocatable().getCount()).isEqualTo(7);
        var node = world.api.node().getMetadata();
        assertThat(node.getLabels()).containsEntry(FakeCsiNodeService.TOPOLOGY, "id-1");
        assertThat(node.getAnnotations())
                .containsEntry("csi.volume.kubernetes.io/nodeid", "{\"" + NAME + "\":\"id-1\"}")
                .containsEntry("volumes.kubernetes.io/controller-managed-attach-detach", "true");

        driver.leave();
        Eventually.isTrue(SOON, () -> !isListed(NAME));
        assertThat(world.drivers.find(NAME)).isNull();
        Eventually.isTrue(
                SOON,
                () ->
                        !world.api
                                .node()
                                .getMetadata()
                                .getAnnotations()
                                .containsKey("csi.volume.kubernetes.io/nodeid"));
    }

    /** The field of a CSINode has 32 bits, the driver's answer 64. */
    @Test
    void takesADriverThatAllowsMoreVolumesThanCanBeTold() throws Exception {
        var driver = world.start(NAME, world.directories("id-1").limitedTo(Long.MAX_VALUE));
        watch.look();
        assertThat(driver.registered().getPluginRegistered()).isTrue();
        var listed = world.api.csiNode().getSpec().getDrivers().getFirst();
        assertThat(listed.getAllocatable().getCount()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void registersADriverAgainThatDiedAndCameBack() throws Exception {
        var driver = world.start(NAME, world.directories("id-1"));
        watch.look();
        assertThat(driver.registered().getPluginRegistered()).isTrue();
        driver.stop();
        driver.start();
        watch.look();
        assertThat(driver.registered().getPluginRegistered()).isTrue();
        assertThat(isListed(NAME)).isTrue();
        assertThat(world.drivers.find(NAME)).isNotNull();
    }

    @Test
    void aDriverThatHangsHoldsUpNoOther() throws Exception {
        var silent = world.directories("id-1");
        silent.hangOn(NodeGetInfoRequest.class);
        var hung = world.start("hung.example", silent);
        watch.look();
        Eventually.isTrue(SOON, () -> !silent.asked(NodeGetInfoRequest.class).isEmpty());
        var driver = world.start(NAME, world.directories("id-1"));
        watch.look();
        assertThat(driver.registered().getPluginRegistered()).isTrue();
        assertThat(isListed("hung.example")).isFalse();
        hung.leave();
    }

    @Test
    void tellsADriverWhyItIsNotTaken() throws Exception {
        world.api.changeNode(node ->
                new NodeBuilder(node)
                        .editMetadata()
                        .withLabels(Map.of(FakeCsiNodeService.TOPOLOGY, "elsewhere"))
                        .endMetadata()
                        .build());
        var driver = world.start(NAME, world.directories("here"));
        watch.look();
        var status = driver.registered();
        assertThat(status.getPluginRegistered()).isFalse();
        assertThat(status.getError()).contains("topology value collision").contains("elsewhere");
        assertThat(world.drivers.find(NAME)).isNull();
    }

    @Test
    void findsSocketsWhosePathIsTooLongForTheKernel() throws Exception {
        var deep = directory.resolve("d".repeat(120));
        java.nio.file.Files.createDirectories(deep);
        var link = java.nio.file.Files.createSymbolicLink(directory.resolve("l"), deep);
        try (var far = new CsiNodeFixture(deep.resolve("kubelet"));
                var driver =
                        new dev.kaptan.csi.driver.FakeCsiDriver(
                                NAME, link.resolve("kubelet"), far.directories("id-1"))) {
            driver.start();
            far.watch().look();
            assertThat(driver.registered().getPluginRegistered()).isTrue();
        }
    }
}
