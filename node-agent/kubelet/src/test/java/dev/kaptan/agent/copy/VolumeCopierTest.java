package dev.kaptan.agent.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.copy.VolumeCopier.BusyException;
import dev.kaptan.agent.copy.VolumeCopier.DirectoryRef;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.VolumeDirectoryStore;
import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Tests background copies, whose progress the test controls. */
@EnabledOnOs(OS.LINUX)
class VolumeCopierTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    @TempDir Path data;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    private final CountDownLatch underWay = new CountDownLatch(1);
    private volatile BooleanSupplier shortOfDisk = () -> false;
    private VolumeDirectoryStore volumes;
    private VolumeDirectoryStore snapshots;
    private VolumeCopier copies;

    @BeforeEach
    void setUp() throws IOException {
        volumes = new VolumeDirectoryStore(data);
        snapshots = VolumeDirectoryStore.ofSnapshots(data);
        copies = copies(SOON);
        Files.writeString(volumes.create("pvc-1").resolve("f"), "rows");
    }

    private VolumeCopier copies(Duration timeout) {
        return new VolumeCopier(
                new AtomicVolumeCopy(
                        new PodDirectories(data),
                        new ContainerPauser(List.of(data), ContainerFreezer.NONE)),
                threads,
                () -> shortOfDisk.getAsBoolean(),
                timeout);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private DirectoryRef volume(String name) {
        return new DirectoryRef(volumes, name);
    }

    private DirectoryRef snapshot(String name) {
        return new DirectoryRef(snapshots, name);
    }

    private void copy(DirectoryRef from, DirectoryRef to) throws InterruptedException {
        Polling.await(SOON)
                .until(() -> {
                    try {
                        return copies.ensureCopied(from, to);
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                });
    }

    /** Blocks copies until the latch opens. */
    private CountDownLatch hold() {
        var latch = new CountDownLatch(1);
        shortOfDisk =
                () -> {
                    underWay.countDown();
                    try {
                        latch.await();
                    } catch (InterruptedException stopped) {
                        Thread.currentThread().interrupt();
                    }
                    return false;
                };
        return latch;
    }

    @Test
    void takesASnapshotAndFillsAnotherVolumeFromIt() throws Exception {
        copy(volume("pvc-1"), snapshot("s"));
        Files.writeString(volumes.path("pvc-1").resolve("f"), "changed");
        copy(volume("pvc-1"), snapshot("s"));
        copy(snapshot("s"), volume("pvc-2"));
        assertThat(volumes.path("pvc-2").resolve("f")).hasContent("rows");
        copies.remove(snapshot("s"));
        copies.remove(snapshot("s"));
        assertThat(snapshots.path("s")).doesNotExist();
        assertThat(volumes.path("pvc-2").resolve("f")).hasContent("rows");
    }

    @Test
    void neverExposesAnIncompleteCopy() throws Exception {
        var latch = hold();
        assertThat(copies.ensureCopied(volume("pvc-1"), snapshot("s"))).isFalse();
        assertThat(copies.ensureCopied(volume("pvc-1"), snapshot("s"))).isFalse();
        assertThat(snapshots.path("s")).doesNotExist();
        latch.countDown();
        copy(volume("pvc-1"), snapshot("s"));

        // Leftovers of an agent that was killed.
        Files.createDirectories(snapshots.beginStaging("t").resolve("half"));
        copies = copies(SOON);
        copy(volume("pvc-1"), snapshot("t"));
        assertThat(snapshots.path("t")).isDirectoryNotContaining("glob:**half");
        Files.createDirectories(snapshots.beginStaging("u").resolve("half"));
        copies.remove(snapshot("u"));
        assertThat(data.resolve("snapshots/.unfinished")).isEmptyDirectory();
    }

    @Test
    void reportsAFailureOnceAndRetries() throws Exception {
        shortOfDisk = () -> true;
        assertThat(copies.ensureCopied(volume("pvc-1"), snapshot("s"))).isFalse();
        var failure =
                Polling.await(SOON)
                        .until(
                                () -> {
                                    try {
                                        return copies.ensureCopied(volume("pvc-1"), snapshot("s"))
                                                ? ""
                                                : null;
                                    } catch (IOException e) {
                                        return e.getMessage();
                                    }
                                },
                                Objects::nonNull);
        assertThat(failure).startsWith("no space left for the copy");
        assertThat(data.resolve("snapshots/.unfinished")).isEmptyDirectory();
        shortOfDisk = () -> false;
        copy(volume("pvc-1"), snapshot("s"));
        assertThatThrownBy(() -> copies.ensureCopied(volume("none"), snapshot("x")))
                .hasMessageContaining("no such directory");
    }

    @Test
    void removesNoVolumeWhileItIsCopied() throws Exception {
        var latch = hold();
        assertThat(copies.ensureCopied(volume("pvc-1"), snapshot("s"))).isFalse();
        assertThatThrownBy(() -> copies.remove(volume("pvc-1")))
                .isInstanceOf(BusyException.class)
                .hasMessage("pvc-1 is being copied to s");
        assertThat(volumes.path("pvc-1").resolve("f")).exists();
        latch.countDown();
        copy(volume("pvc-1"), snapshot("s"));
        copies.remove(volume("pvc-1"));
        assertThat(volumes.path("pvc-1")).doesNotExist();
    }

    @Test
    void cancelsACopyWhoseTargetIsRemoved() throws Exception {
        var latch = hold();
        copies = copies(Duration.ofMillis(10));
        assertThat(copies.ensureCopied(volume("pvc-1"), snapshot("s"))).isFalse();
        assertThat(underWay.await(1, TimeUnit.MINUTES)).isTrue();
        assertThatThrownBy(() -> copies.remove(snapshot("s")))
                .hasMessageContaining("being created");
        latch.countDown();
        Polling.await(SOON)
                .until(() -> {
                    try {
                        copies.remove(snapshot("s"));
                        return true;
                    } catch (IOException stillCreated) {
                        return false;
                    }
                });
        assertThat(snapshots.path("s")).doesNotExist();
        assertThat(data.resolve("snapshots/.unfinished")).isEmptyDirectory();
    }
}
