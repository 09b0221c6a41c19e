package dev.kaptan.cli.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.datadir.ClusterConfig;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.datadir.ConfigFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

@Timeout(120)
class SupervisorTest {

    private static final Supervisor.Timing FAST =
            new Supervisor.Timing(
                    Duration.ofMillis(20),
                    3,
                    Duration.ofMillis(1),
                    Duration.ofMillis(4),
                    Duration.ofHours(1));

    @TempDir Path directory;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<Boolean> starts = new CopyOnWriteArrayList<>();

    /** Each start runs the next script, in the directory {@code run}. */
    private Supervisor supervisor(String... scripts) throws IOException {
        var run = Files.createDirectories(directory.resolve("run")).toFile();
        return new Supervisor(
                directory,
                FAST,
                restart -> {
                    starts.add(restart);
                    return new ProcessBuilder("sh", "-c", scripts[starts.size() - 1])
                            .directory(run)
                            .start();
                },
                log::add);
    }

    @Test
    void aClusterThatWasReadyIsRestartedUntilItStopsNormally() throws Exception {
        assertThat(supervisor("touch ready; kill -9 $$", "exit 1", "exit 3", "exit 143").run())
                .isEqualTo(143);

        assertThat(starts).containsExactly(false, true, true, true);
        assertThat(log.getFirst()).endsWith("killed by signal 9");
        assertThat(RestartHistory.read(directory).count()).isEqualTo(3);
        assertThat(RestartHistory.read(directory).lastReason())
                .contains("out of memory", "--memory");
    }

    @Test
    void aFailedFirstStartIsNotRetried() throws Exception {
        assertThat(supervisor("exit 1").run()).isOne();

        assertThat(RestartHistory.read(directory).count()).isZero();
    }

    @Test
    void aClusterWhoseHeartbeatStopsIsKilledAndRestarted() throws Exception {
        supervisor("touch ready heartbeat; exec sleep 600", "exit 0").run();

        assertThat(RestartHistory.read(directory).lastReason()).isEqualTo("liveness check failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"touch ready paused heartbeat; sleep 0.5", "touch ready; sleep 0.5"})
    void aPausedClusterAndOneBeforeItsFirstHeartbeatAreNotKilled(String script) throws Exception {
        assertThat(supervisor(script, "exit 0").run()).isZero();

        assertThat(starts).hasSize(1);
    }

    @Test
    void stopSignalsTheClusterAndPreventsRestartsForAnyExitCode() throws Exception {
        var supervisor =
                supervisor("trap 'exit 1' TERM; touch ready; while :; do sleep 0.05; done");
        var result = new FutureTask<>(supervisor::run);
        Thread.ofPlatform().start(result);
        while (!Files.exists(directory.resolve("run/ready"))) {
            Thread.sleep(10);
        }

        supervisor.stop();

        assertThat(result.get()).isOne();
        assertThat(starts).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"0,5,1", "1,5,2", "32,5,60", "60,599,60", "60,600,1"})
    void theBackoffDoublesUpToAMinuteAndAStableRunResetsIt(long last, long uptime, long next) {
        assertThat(
                        Supervisor.Timing.DEFAULT.backoffAfter(
                                Duration.ofSeconds(last), Duration.ofSeconds(uptime)))
                .hasSeconds(next);
    }

    @ParameterizedTest
    @CsvSource({"1024,0,512", "24576,0,6144", "262144,0,8192", "2048,400,1320"})
    void theHeapLimitDependsOnTheHostAndTheStore(long memoryMib, long storeMib, long heapMib) {
        assertThat(HeapLimit.of(memoryMib << 20, storeMib << 20)).isEqualTo(heapMib << 20);
    }

    @Test
    void theFirstStartGetsTheFlagsAndARestartTheStoredOptions() throws IOException {
        new ConfigFile(directory)
                .write(
                        ClusterConfig.DEFAULTS.with(
                                Map.of(
                                        ClusterSetting.MEMORY,
                                        "2Gi",
                                        ClusterSetting.LOGGING_FORMAT,
                                        "json")));
        var main =
                new SupervisorMain(
                        directory, "run", List.of("--memory", "1g"), List.of("java", "Main"));

        assertThat(main.child(false).command()).contains("-Xmx1024m").endsWith("--memory", "1g");
        assertThat(main.child(true).command())
                .contains("-Xmx2048m")
                .endsWith("Main", "run", "--data-dir", directory.toString());
        assertThat(main.child(true).environment()).containsEntry("KAPTAN_LOGGING_FORMAT", "json");
    }
}
