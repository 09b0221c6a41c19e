package dev.kaptan.agent.csi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.csi.api.Csi.NodeGetInfoRequest;
import dev.kaptan.csi.driver.FakeCsiNodeService;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Tests registration over real sockets, from the perspective of node-driver-registrar. */
class CsiRegistrationHandlerTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String NAME = "directory.example";

    @TempDir Path directory;
    private CsiNodeFixture world;
    private CsiNodeFixture.PluginPoller watch;

    @BeforeEach
    void setUp() {
        world = new CsiNodeFixture(directory.resolve("kubelet"));
        watch = world.watch();
    }

    @AfterEach
    void close() throws Exception {
        world.close();
    }

    private boolean isListed(String name) {
        watch.poll();
        return world.api.csiNode().getSpec().getDrivers().stream()
                .anyMatch(driver -> driver.getName().equals(name));
    }

    @Test
    void publishesADriverAndRemovesItOnDeregistration() throws Exception {
        var driver = world.start(NAME, world.directories("id-1").limitedTo(7));
        watch.poll();
        assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
        assertThat(world.notifications.tryAcquire(1, TimeUnit.MINUTES))
                .as("Pods may wait for it")
                .isTrue();
        var listed = world.api.csiNode().getSpec().getDrivers().getFirst();
        assertThat(listed.getNodeID()).isEqualTo("id-1");
        assertThat(listed.getTopologyKeys()).containsExactly(FakeCsiNodeService.TOPOLOGY);
        assertThat(listed.getAllocatable().getCount()).isEqualTo(7);
        var node = world.api.node().getMetadata();
        assertThat(node.getLabels()).containsEntry(FakeCsiNodeService.TOPOLOGY, "id-1");
        assertThat(node.getAnnotations())
                .containsEntry("csi.volume.kubernetes.io/nodeid", "{\"" + NAME + "\":\"id-1\"}")
                .containsEntry("volumes.kubernetes.io/controller-managed-attach-detach", "true");

        driver.uninstall();
        Polling.await(SOON).until(() -> !isListed(NAME));
        assertThat(world.drivers.find(NAME)).isNull();
        Polling.await(SOON)
                .until(() ->
                        !world.api
                                .node()
                                .getMetadata()
                                .getAnnotations()
                                .containsKey("csi.volume.kubernetes.io/nodeid"));
    }

    /** The CSINode field has 32 bits; the driver's response has 64. */
    @Test
    void acceptsAVolumeLimitThatExceedsTheCsiNodeField() throws Exception {
        var driver = world.start(NAME, world.directories("id-1").limitedTo(Long.MAX_VALUE));
        watch.poll();
        assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
        var listed = world.api.csiNode().getSpec().getDrivers().getFirst();
        assertThat(listed.getAllocatable().getCount()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void registersADriverAgainThatDiedAndCameBack() throws Exception {
        var driver = world.start(NAME, world.directories("id-1"));
        watch.poll();
        assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
        driver.stop();
        driver.start();
        watch.poll();
        assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
        assertThat(isListed(NAME)).isTrue();
        assertThat(world.drivers.find(NAME)).isNotNull();
    }

    @Test
    void hangingDriverDoesNotBlockOthers() throws Exception {
        var silent = world.directories("id-1");
        silent.hangOn(NodeGetInfoRequest.class);
        var hung = world.start("hung.example", silent);
        watch.poll();
        Polling.await(SOON).until(() -> !silent.requests(NodeGetInfoRequest.class).isEmpty());
        var driver = world.start(NAME, world.directories("id-1"));
        watch.poll();
        assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
        assertThat(isListed("hung.example")).isFalse();
        hung.uninstall();
    }

    @Test
    void notifiesADriverWhyItWasRejected() throws Exception {
        world.api.updateNode(node ->
                new NodeBuilder(node)
                        .editMetadata()
                        .withLabels(Map.of(FakeCsiNodeService.TOPOLOGY, "elsewhere"))
                        .endMetadata()
                        .build());
        var driver = world.start(NAME, world.directories("here"));
        watch.poll();
        var status = driver.awaitRegistrationStatus();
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
            far.watch().poll();
            assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
        }
    }
}
