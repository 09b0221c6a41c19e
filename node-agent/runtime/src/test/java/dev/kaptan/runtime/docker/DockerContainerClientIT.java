package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.ContainerState.Exited;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.RuntimeHandler;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestCommands;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

/** Tests containers that are modified outside this node. */
class DockerContainerClientIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Another name for the default runtime, known to engines since 20.10. */
    private static final String OTHER_RUNTIME = "io.containerd.runc.v2";

    private DockerTestNode node;
    private DockerRuntime runtime;
    private Image image;
    private final PodIdentity pod = TestSpecs.pod("limits");

    @BeforeEach
    void open() {
        node = DockerTestNode.create();
        runtime = node.open();
        runtime.updatePodCidr(List.of(node.podCidr(0)));
        image = runtime.image(TestSpecs.BUSYBOX);
    }

    @AfterEach
    void close() {
        if (node != null) {
            runtime.close();
            node.close();
        }
    }

    @Test
    void loadsTheSandboxImageWithoutARegistry() {
        new BuiltInImageLoader(node.engine).load(BuiltInImage.PAUSE);
        var found = node.engine.commands().inspectImageCmd(BuiltInImage.PAUSE.reference()).exec();
        assertThat(found.getSize()).isBetween(200L, 2_000L);
    }

    @Test
    void noticesAContainerThatWasRemovedExternally() {
        String id = running();
        assertThat(runtime.containers()).hasSize(1);
        node.engine.commands().removeContainerCmd(id).withForce(true).exec();
        assertThat(runtime.containers()).isEmpty();
        assertThat(runtime.container(id)).isNull();
        runtime.stopContainer(id, Duration.ofSeconds(1));
        runtime.removeContainer(id);
    }

    @Test
    void noticesAContainerThatWasKilledExternally() throws InterruptedException {
        String id = running();
        assertThat(runtime.containers().getFirst().state())
                .isInstanceOf(ContainerState.Running.class);
        node.engine.commands().killContainerCmd(id).exec();
        Polling.await(
                        "end of the container", // the engine responds before the process has exited
                        TIMEOUT)
                .until(() -> runtime.containers().getFirst().state() instanceof Exited);
        assertThat(runtime.containers().getFirst().state())
                .isInstanceOfSatisfying(
                        Exited.class, exited -> assertThat(exited.signal()).isEqualTo(9));
    }

    /**
     * Each container has its own runtime; one that did not use the sandbox's would escape its
     * isolation.
     */
    @Test
    void runsContainersWithTheRuntimeOfTheirSandbox() {
        assertThat(runtime.info().handlers())
                .extracting(RuntimeHandler::name)
                .contains("", "runc", OTHER_RUNTIME);
        var spec = TestSpecs.withRuntimeHandler(pod, OTHER_RUNTIME);
        String sandbox = runtime.runSandbox(spec);
        String id =
                runtime.createContainer(
                        sandbox, TestSpecs.container(pod, image, TestCommands.FOREVER));
        for (String each : List.of(sandbox, id)) {
            var found = node.engine.commands().inspectContainerCmd(each).exec();
            assertThat(found.getHostConfig().getRuntime()).isEqualTo(OTHER_RUNTIME);
        }
    }

    @Test
    void disablesTheHealthCheckOfTheImage() {
        var found = node.engine.commands().inspectContainerCmd(running()).exec();

        assertThat(found.getConfig().getHealthcheck().getTest()).containsExactly("NONE");
    }

    private String running() {
        String sandbox = runtime.runSandbox(SandboxSpec.plain(pod, 0));
        String id =
                runtime.createContainer(
                        sandbox, TestSpecs.container(pod, image, TestCommands.FOREVER));
        runtime.startContainer(id);
        return id;
    }
}
