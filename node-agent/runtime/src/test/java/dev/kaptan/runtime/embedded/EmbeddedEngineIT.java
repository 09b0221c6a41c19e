package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.NeedsNewestEngines;
import dev.kaptan.runtime.NewestEngines;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.cri.CriRuntime;
import dev.kaptan.service.Sha256;
import dev.kaptan.testing.Polling;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

@NeedsRoot
class EmbeddedEngineIT {

    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    @TempDir private Path directory;

    private Path engineDirectory() {
        return directory.resolve("engine");
    }

    private EmbeddedEngine engine(String... nodes) {
        return new EmbeddedEngine(TestEngine.settings(engineDirectory(), List.of(nodes)));
    }

    @AfterEach
    void remove() {
        EmbeddedEngine.remove(engineDirectory());
        assertThat(new ContainerdProcess(new EngineDirectoryLayout(engineDirectory())).find())
                .isEmpty();
        assertThat(engineDirectory()).doesNotExist();
    }

    @Test
    void isAdoptedWhileItsSettingsStayAndRestartedWhenTheyChange() throws Exception {
        var process = new ContainerdProcess(new EngineDirectoryLayout(engineDirectory()));
        engine("node-1").start(line -> {});
        var first = process.find().orElseThrow();

        engine("node-1").start(line -> {});
        assertThat(process.find()).contains(first);

        engine("node-1", "node-2").start(line -> {});
        assertThat(process.find()).isPresent().isNotEqualTo(Optional.of(first));
        assertThat(first.isAlive()).isFalse();
    }

    @Test
    void isStartedAgainAfterItWasKilled() throws Exception {
        var steps = new ArrayList<String>();
        var engine = engine("node-1");
        engine.start(line -> {});
        var process =
                new ContainerdProcess(new EngineDirectoryLayout(engineDirectory()))
                        .find()
                        .orElseThrow();
        process.destroyForcibly();
        process.onExit().get();
        assertThat(engine.isRunning()).isFalse();

        engine.start(steps::add);
        assertThat(engine.isRunning()).isTrue();
        assertThat(steps).as("nothing is fetched again").isEmpty();
    }

    /** Neither engine has a Pod yet, so no route reveals the other's range. */
    @Test
    void doesNotTakeAnotherEnginesPodCidr() throws Exception {
        engine("node-1").start(line -> {});
        var first = EmbeddedEngine.podRange(engineDirectory());
        var other = directory.resolve("other");
        assertThat(EmbeddedEngine.podRange(other)).isNotEqualTo(first);
        assertThat(EmbeddedEngine.podRange(engineDirectory())).isEqualTo(first);
        EmbeddedEngine.remove(other);
    }

    @Test
    void runsAHelloPodThatOutlivesTheEngine() throws Exception {
        runHelloPodAndRemove(engine("node-1"));
    }

    @Test
    @NeedsNewestEngines
    void runsAHelloPodThatOutlivesContainerd2() throws Exception {
        var settings = EngineSettings.of(engineDirectory(), List.of("node-1"));
        runHelloPodAndRemove(new EmbeddedEngine(settings.withPrograms(NewestEngines.PROGRAMS)));
    }

    private void runHelloPodAndRemove(EmbeddedEngine engine) throws Exception {
        engine.start(line -> {});
        var range = EmbeddedEngine.podRange(engineDirectory());
        var logs = directory.resolve("logs");
        var client =
                EmbeddedEngine.client(engineDirectory(), "node-1", logs, range.toString(), true);
        try (var runtime = CriRuntime.connect(client)) {
            runtime.updatePodCidr(List.of(range.first() + "/24"));
            var pod = TestSpecs.pod("hello");
            var sandbox = runtime.runSandbox(SandboxSpec.plain(pod, 0));
            // built in, so no registry is needed
            var image = runtime.pullImage(BuiltInImage.HELLO.reference(), null);
            var spec = TestSpecs.container(pod, image, List.of("/hello"));
            runtime.startContainer(runtime.createContainer(sandbox, spec));

            var address = runtime.sandboxes().getFirst().ip();
            assertThat(page(address)).contains("Hello from ");
            assertThat(cgroups(new EngineDirectoryLayout(engineDirectory()).cgroup())).isNotEmpty();
            engine.stop();
            assertThat(engine.isRunning()).isFalse();
            assertThat(page(address)).contains("Hello from ");
        }
        var files = new EngineDirectoryLayout(engineDirectory());
        var sockets = shimSockets(files);
        assertThat(sockets).isNotEmpty().allMatch(Files::exists);
        EmbeddedEngine.remove(engineDirectory());
        assertThat(sockets).noneMatch(Files::exists);
        assertThat(files.state()).doesNotExist();
        assertThat(cgroups(new EngineDirectoryLayout(engineDirectory()).cgroup())).isEmpty();
    }

    /** A shim names its socket after a hash of the engine's socket, the namespace and its ID. */
    private static List<Path> shimSockets(EngineDirectoryLayout files) {
        return new ContainerdProcess(files)
                .shims().stream()
                        .map(shim -> List.of(shim.info().arguments().orElseThrow()))
                        .map(arguments -> arguments.get(arguments.indexOf("-id") + 1))
                        .map(id ->
                                Path.of(
                                        "/run/containerd/s",
                                        Sha256.hex(files.socket() + "/k8s.io/" + id)))
                        .toList();
    }

    private static List<Path> cgroups(String name) throws IOException {
        try (var files = Files.find(CGROUPS, 2, (file, attributes) -> file.endsWith(name))) {
            return files.toList();
        }
    }

    /** The host's own containerd creates its cgroups only when it starts a container. */
    @Test
    void keepsTheCgroupsOfOtherEngines() throws Exception {
        var memory = Path.of("/sys/fs/cgroup/memory");
        var tree = Files.isDirectory(memory) ? memory : Path.of("/sys/fs/cgroup");
        var others = tree.resolve("k8s.io");
        boolean wasThere = Files.exists(others);
        var group = Files.createDirectories(others.resolve("kaptan-test-" + directory.hashCode()));
        try {
            engine("node-1").start(line -> {});
            EmbeddedEngine.remove(engineDirectory());
            assertThat(group).isDirectory();
        } finally {
            Files.deleteIfExists(group);
            if (!wasThere) {
                Files.deleteIfExists(others);
            }
        }
    }

    /** The program may need a moment to start listening. */
    private static String page(@Nullable String address) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://" + address + "/")).build();
        try (var client = HttpClient.newHttpClient()) {
            return Polling.await("the page")
                    .ignoreException(ConnectException.class)
                    .until(
                            () -> client.send(request, HttpResponse.BodyHandlers.ofString()).body(),
                            Objects::nonNull);
        }
    }
}
