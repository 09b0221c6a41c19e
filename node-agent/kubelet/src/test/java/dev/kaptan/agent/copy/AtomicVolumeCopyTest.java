package dev.kaptan.agent.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.copy.VolumeCopier.DirectoryRef;
import dev.kaptan.agent.probe.PauseLease;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.ContainerFreezer.State;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

@EnabledOnOs(OS.LINUX)
class AtomicVolumeCopyTest {

    /** Has one container in each Pod, with the Pod's UID as its ID. */
    private static final class Engine implements ContainerFreezer {
        final Map<String, State> containers = new ConcurrentHashMap<>();
        volatile boolean pauses = true;

        @Override
        public Map<String, State> states(Collection<String> podUids) {
            var states = new HashMap<>(containers);
            states.keySet().retainAll(podUids);
            return states;
        }

        @Override
        public boolean setPaused(Collection<String> ids, boolean paused) {
            var from = paused ? State.RUNNING : State.PAUSED;
            var to = paused ? State.PAUSED : State.RUNNING;
            return pauses
                    && ids.stream().filter(id -> containers.replace(id, from, to)).count()
                            == ids.size();
        }
    }

    @TempDir Path node;
    private final Engine engine = new Engine();
    private ContainerPauser pauser;
    private Path volume;

    @BeforeEach
    void setUp() throws IOException {
        pauser = new ContainerPauser(List.of(node), engine);
        volume = new VolumeDirectoryStore(node).create("pvc-1");
        write(0);
        start("writer", volume);
    }

    private void start(String pod, Path claimed) throws IOException {
        var claims =
                Files.createDirectories(
                        node.resolve("pods/" + pod + "/volumes/kubernetes.io~claim"));
        Files.createSymbolicLink(claims.resolve("data"), claimed);
        engine.containers.put(pod, State.RUNNING);
    }

    private void write(int value) throws IOException {
        for (var file : List.of("a", "b")) {
            Files.writeString(volume.resolve(file), "" + value);
        }
    }

    /** Returns the copy. The action runs before each file. */
    private Path copy(DirectoryCopier.AbortCheck meanwhile) throws IOException {
        var snapshots = VolumeDirectoryStore.ofSnapshots(node);
        new AtomicVolumeCopy(new PodDirectories(node), pauser)
                .stage(
                        new DirectoryRef(new VolumeDirectoryStore(node), "pvc-1"),
                        new DirectoryRef(snapshots, "s"),
                        meanwhile);
        snapshots.commitStaging("s");
        return snapshots.path("s");
    }

    private State state(String pod) {
        return engine.containers.get(pod);
    }

    @Test
    void pausesTheUsersOfTheVolumeAndNoOtherPod() throws IOException {
        start("other", node.resolve("volumes/pvc-2"));
        var writes = new AtomicInteger();

        var copy =
                copy(() -> {
                    assertThat(state("other")).isEqualTo(State.RUNNING);
                    if (state("writer") == State.RUNNING) {
                        write(writes.incrementAndGet());
                    }
                });

        assertThat(copy.resolve("a")).hasSameTextualContentAs(copy.resolve("b"));
        assertThat(state("writer")).isEqualTo(State.RUNNING);
    }

    @Test
    void repeatsACopyDuringWhichAContainerWasStopped() throws IOException {
        var steps = new AtomicInteger();

        var copy =
                copy(() -> {
                    if (state("writer") == State.PAUSED && steps.incrementAndGet() == 2) {
                        write(7);
                        engine.containers.put("writer", State.STOPPED);
                    }
                });

        assertThat(copy.resolve("a")).hasContent("7");
        assertThat(copy.resolve("b")).hasContent("7");
    }

    @Test
    void failsIfAContainerCannotBePaused() {
        engine.pauses = false;

        assertThatThrownBy(() -> copy(() -> {})).hasMessageContaining("cannot be paused");
    }

    @Test
    void resumesThePodsAfterAFailure() {
        assertThatThrownBy(() ->
                        copy(() -> {
                            if (state("writer") == State.PAUSED) {
                                throw new IOException("no space");
                            }
                        }))
                .hasMessage("no space");

        assertThat(state("writer")).isEqualTo(State.RUNNING);
    }

    @Test
    void theNextAgentResumesWhatAKilledOneHasPaused() throws IOException {
        new PauseLease(node, InstantSource.system()).hold(List.of("writer"));
        engine.containers.put("writer", State.PAUSED);

        pauser.resumeAbandoned();

        assertThat(state("writer")).isEqualTo(State.RUNNING);
    }

    @Test
    void aSecondPauseWaitsForTheFirst() throws Exception {
        var second = new Thread(pauser::resumeAbandoned);
        try (var first = pauser.pause(() -> Set.of("writer"))) {
            second.start();
            Polling.await(Duration.ofSeconds(30))
                    .until(() -> second.getState() == Thread.State.WAITING);
            assertThat(first.isUnbroken()).isTrue();
        }
        second.join();
    }
}
