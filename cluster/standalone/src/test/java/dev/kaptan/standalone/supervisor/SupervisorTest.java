package dev.kaptan.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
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
import java.util.concurrent.LinkedBlockingQueue;

@Timeout(120)
class SupervisorTest {

    private static final Supervisor.Timing FAST =
            new Supervisor.Timing(
                    Duration.ofMillis(20),
                    3,
                    Duration.ofMillis(1),
                    Duration.ofMillis(4),
                    Duration.ofHours(1));
    private static final SupervisorClient.Ready READY =
            new SupervisorClient.Ready("up\n", true, "an error", true);

    @TempDir Path directory;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<Boolean> starts = new CopyOnWriteArrayList<>();
    private DataDirectoryLayout layout;
    private SupervisorClient client;
    private ControlServer server;

    /** Each start runs the next script; the words of its comment are reported on its behalf. */
    private Supervisor supervisor(String... scripts) throws IOException {
        layout = new DataDirectoryLayout(directory);
        client = new SupervisorClient(layout);
        var supervisor =
                new Supervisor(
                        layout,
                        FAST,
                        restart -> {
                            starts.add(restart);
                            return start(scripts[starts.size() - 1]);
                        },
                        log::add);
        server =
                ControlServer.start(
                        new ControlSocket(layout.supervisorSocket()), supervisor.state());
        return supervisor;
    }

    private Process start(String script) throws IOException {
        var process = new ProcessBuilder("sh", "-c", script).start();
        if (script.contains("ready")) {
            client.reportReady(READY);
        }
        if (script.contains("heartbeat")) {
            client.reportHeartbeat();
        }
        if (script.contains("paused")) {
            new PauseMarker(layout).write(process.toHandle());
        }
        return process;
    }

    @AfterEach
    void closeServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void restartsAClusterThatWasReadyUntilItExitsNormally() throws Exception {
        assertThat(supervisor("kill -9 $$ # ready", "exit 1", "exit 3", "exit 143").run())
                .isEqualTo(143);
        assertThat(starts).containsExactly(false, true, true, true);
        assertThat(log.getFirst()).endsWith("killed by signal 9");
        assertThat(client.status().restarts().count()).isEqualTo(3);
        assertThat(client.status().restarts().lastReason()).contains("out of memory", "--memory");
    }

    @Test
    void doesNotRetryAFirstStartThatFails() throws Exception {
        assertThat(supervisor("exit 1").run()).isOne();
        assertThat(client.status().restarts().count()).isZero();
    }

    @Test
    void killsAndRestartsAClusterWhoseHeartbeatStops() throws Exception {
        supervisor("exec sleep 600 # ready heartbeat", "exit 0").run();
        assertThat(client.status().restarts().lastReason()).isEqualTo("liveness check failed");
    }

    @Test
    void keepsCheckingAClusterThatReplacedAPausedOne() throws Exception {
        supervisor("kill -9 $$ # ready paused", "exec sleep 600 # heartbeat", "exit 0").run();
        assertThat(client.status().restarts().lastReason()).isEqualTo("liveness check failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep 0.5 # ready paused heartbeat", "sleep 0.5 # ready"})
    void doesNotKillAPausedClusterOrOneBeforeItsFirstHeartbeat(String script) throws Exception {
        assertThat(supervisor(script, "exit 0").run()).isZero();
        assertThat(starts).hasSize(1);
    }

    @Test
    void stopsOnRequestWithoutARestartWhateverTheExitCode() throws Exception {
        var trapped = directory.resolve("trapped");
        var supervisor =
                supervisor(
                        "trap 'exit 1' TERM; : >'%s'; while :; do sleep 0.05; done # ready"
                                .formatted(trapped));
        var result = new FutureTask<>(supervisor::run);
        Thread.ofPlatform().start(result);
        Polling.await("the trap").until(() -> Files.exists(trapped));
        assertThat(client.stop()).isTrue();
        assertThat(result.get()).isOne();
        assertThat(starts).hasSize(1);
    }

    @Test
    void sendsEveryStepToAClientThatWaitsForReadiness() throws Exception {
        supervisor();
        client.reportProgress("earlier");
        var steps = new LinkedBlockingQueue<String>();
        var waiting = new FutureTask<>(() -> client.awaitReady(steps::add));
        Thread.ofPlatform().start(waiting);
        assertThat(steps.take()).isEqualTo("earlier");
        client.reportProgress("later");
        assertThat(steps.take()).isEqualTo("later");
        assertThat(waiting.isDone()).isFalse();
        client.reportReady(READY);
        assertThat(waiting.get()).isEqualTo(READY);
    }

    @ParameterizedTest
    @CsvSource({"0,5,1", "1,5,2", "32,5,60", "60,599,60", "60,600,1"})
    void doublesTheBackoffUpToAMinuteAndResetsItAfterAStableRun(long last, long uptime, long next) {
        assertThat(
                        Supervisor.Timing.DEFAULT.backoffAfter(
                                Duration.ofSeconds(last), Duration.ofSeconds(uptime)))
                .hasSeconds(next);
    }

    @ParameterizedTest
    @CsvSource({"1024,0,512", "24576,0,6144", "262144,0,8192", "2048,400,1320"})
    void derivesTheHeapLimitFromTheHostAndTheStore(long memoryMib, long storeMib, long heapMib) {
        assertThat(HeapLimitCalculator.of(memoryMib << 20, storeMib << 20))
                .isEqualTo(heapMib << 20);
    }

    @Test
    void passesFlagsToTheFirstStartAndSavedOptionsToARestart() throws IOException {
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
                        directory, "run", List.of("--memory=1g"), List.of("java", "Main"), false);
        assertThat(main.child(false).command())
                .contains("-Xmx1024m", "-XX:+UseSerialGC")
                .endsWith("--memory=1g");
        assertThat(main.child(true).command())
                .contains("-Xmx2048m", "-XX:+UseG1GC")
                .endsWith("Main", "run", "--data-dir", directory.toString());
        assertThat(main.child(true).environment()).containsEntry("KAPTAN_LOGGING_FORMAT", "json");
    }
}
