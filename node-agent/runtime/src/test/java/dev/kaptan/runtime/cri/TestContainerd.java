package dev.kaptan.runtime.cri;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.NewestEngines;
import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.EngineSettings;
import dev.kaptan.runtime.embedded.TestEngine;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.service.Program;

import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A dedicated containerd for the tests, with two nodes; closing it removes everything it created.
 */
final class TestContainerd implements AutoCloseable {

    private static final int TRIES = 200;
    private static final List<String> NODES = List.of("a", "b");

    private final Path directory;
    private final EmbeddedEngine engine;
    private final IpPrefix podRange;

    private TestContainerd(UnaryOperator<EngineSettings> programs)
            throws IOException, InterruptedException {
        directory = Files.createTempDirectory("cri");
        EngineSettings settings =
                programs.apply(TestEngine.settings(directory.resolve("e"), NODES));
        // The Docker clusters of other tests take the first ranges, and have no route at first.
        var host = HostNetworks.read().reserving(HostNetworks.POD_CANDIDATES.subList(0, 6));
        podRange = EmbeddedEngine.podRange(settings.directory(), host);
        engine = new EmbeddedEngine(settings);
        engine.start(line -> {});
        TestEngine.load(settings, busybox());
    }

    private static byte[] busybox() throws IOException, InterruptedException {
        var save = new ProcessBuilder("docker", "save", TestSpecs.BUSYBOX).start();
        byte[] archive = save.getInputStream().readAllBytes();
        assertThat(save.waitFor()).as("docker save").isZero();
        return archive;
    }

    static boolean canRun() {
        return TestEngine.canRun()
                && Program.of("docker", "image", "inspect", TestSpecs.BUSYBOX).run().succeeded();
    }

    /** Returns the engine that all test classes of a run share. */
    static TestContainerd of(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(TestContainerd.class, key -> create(), TestContainerd.class);
    }

    /** Returns the shared engine that runs containerd 2. */
    static TestContainerd newest(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(
                        "containerd 2",
                        key -> create(settings -> settings.withPrograms(NewestEngines.PROGRAMS)),
                        TestContainerd.class);
    }

    static TestContainerd create() {
        return create(UnaryOperator.identity());
    }

    private static TestContainerd create(UnaryOperator<EngineSettings> programs) {
        try {
            return new TestContainerd(programs);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Stops the engine; its containers keep running. */
    void stop() {
        engine.stop();
    }

    void startAgain() throws InterruptedException {
        engine.start(line -> {});
    }

    /** Runs containerd with a configuration that the embedded engine itself never writes. */
    void restartWithSystemdDriver() throws IOException, InterruptedException {
        stop();
        TestEngine.startWithConfig(
                TestEngine.settings(directory.resolve("e"), NODES),
                config -> config.replace("BinaryName", "SystemdCgroup = true\nBinaryName"));
    }

    CriSettings settings(String node) {
        return EmbeddedEngine.client(
                directory.resolve("e"), node, directory.resolve("logs"), podRange.toString(), true);
    }

    /** Returns one of the two nodes. */
    NodeUnderTest node(String node) {
        return new NodeUnderTest() {
            @Override
            public ContainerRuntime open() {
                return CriRuntime.connect(settings(node));
            }

            @Override
            public String podCidr() {
                int third = NODES.indexOf(node) << 8;
                return IpPrefix.bridgeSubnet(podRange.first().plus(third), 24).toString();
            }

            @Override
            public void close() {
                clear(node);
            }
        };
    }

    private void clear(String node) {
        try (var runtime = CriRuntime.connect(settings(node))) {
            runtime.containers().forEach(container -> remove(runtime, container.id()));
            runtime.sandboxes()
                    .forEach(sandbox -> {
                        runtime.stopSandbox(sandbox.id());
                        runtime.removeSandbox(sandbox.id());
                    });
        }
    }

    /** On a busy host, the engine may still report a stopped container as running. */
    private static void remove(ContainerRuntime runtime, String id) {
        for (int tries = 1; ; tries++) {
            try {
                runtime.stopContainer(id, Duration.ZERO);
                runtime.removeContainer(id);
                return;
            } catch (ContainerRuntimeException e) {
                if (tries == TRIES) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        EmbeddedEngine.remove(directory.resolve("e"));
        Files.deleteIfExists(directory.resolve("logs"));
        Files.delete(directory);
    }
}
