package dev.kaptan.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.platform.BootService;
import dev.kaptan.standalone.supervisor.install.CommandLineBuilder;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

@Timeout(120)
class ClusterStopperTest {

    private static final String IGNORES_TERM = "trap '' TERM; ";

    @TempDir Path directory;

    private final List<String> events = new ArrayList<>();
    private Process process;

    private ClusterHandle cluster() {
        return new ClusterHandle(
                new Installation(directory, directory), directory.resolve("my data"));
    }

    /** Starts a shell whose command line looks like that of a cluster's JVM. */
    private void start(String setup, String mainClass, Path dataDirectory) throws IOException {
        Files.createDirectories(dataDirectory);
        Files.createDirectories(cluster().layout().run());
        process =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                setup + "echo; read line",
                                mainClass,
                                "run",
                                "--data-dir",
                                dataDirectory.toString(),
                                "--node-label=a=b\nc=d")
                        .start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        Files.writeString(cluster().layout().clusterPid(), process.pid() + "\n");
    }

    @AfterEach
    void killProcess() {
        process.destroyForcibly();
    }

    @Test
    void stopsAClusterThatHasNoSupervisor() throws Exception {
        start("", CommandLineBuilder.MAIN_CLASS, cluster().directory().resolve("."));
        assertThat(cluster().state().phase()).isEqualTo(ClusterState.Phase.RUNNING);
        assertThat(new ClusterStopper(cluster()).stop(events::add)).isTrue();
        assertThat(process.waitFor()).isEqualTo(143);
    }

    @Test
    void aStartFirstStopsAClusterThatHasNoSupervisor() throws Exception {
        start("", CommandLineBuilder.MAIN_CLASS, cluster().directory());

        assertThat(new ClusterLauncher(cluster(), System.out).stateBeforeStart().isStopped())
                .isTrue();
        assertThat(process.waitFor()).isEqualTo(143);
    }

    /** It would restart a cluster that is stopped without it. */
    @Test
    void findsTheSupervisor() throws Exception {
        var data = Files.createDirectories(cluster().layout().run()).getParent();
        process =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "echo; read line",
                                CommandLineBuilder.SUPERVISOR_CLASS,
                                data.toString(),
                                "run",
                                "--",
                                "java")
                        .start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        Files.writeString(cluster().layout().supervisorPid(), process.pid() + "\n");

        assertThat(new ClusterProcessFinder(cluster().layout()).supervisor())
                .isEqualTo(process.toHandle());
    }

    @Test
    void leavesAloneAProcessThatReusedThePid() throws Exception {
        start("", CommandLineBuilder.MAIN_CLASS, directory.resolve("my data 2"));
        assertThat(new ClusterStopper(cluster()).stop(events::add)).isFalse();
        assertThat(process.isAlive()).isTrue();
    }

    @Test
    void resumesAPausedClusterToStopIt() throws Exception {
        start("", CommandLineBuilder.MAIN_CLASS, cluster().directory());
        assertThat(new ClusterPauser(cluster()).pause()).isTrue();
        assertThat(cluster().state().phase()).isEqualTo(ClusterState.Phase.PAUSED);
        assertThat(new ClusterStopper(cluster()).stop(events::add)).isTrue();
        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(cluster().layout().paused()).doesNotExist();
    }

    /** The service manager would otherwise take the kill for a failure and restart the cluster. */
    @Test
    void notifiesTheBootServiceBeforeItKillsAHungCluster() throws Exception {
        start(IGNORES_TERM, CommandLineBuilder.MAIN_CLASS, cluster().directory());
        var service =
                new BootService() {
                    @Override
                    public Path installedAt() {
                        return directory;
                    }

                    @Override
                    public List<String> install(Spec spec) {
                        return List.of();
                    }

                    @Override
                    public void uninstall() {}

                    @Override
                    public void expectExit() {
                        events.add("notified while alive: " + process.isAlive());
                    }
                };
        new ClusterStopper(cluster()).stop(events::add, Duration.ofMillis(100), service);
        assertThat(process.waitFor()).isEqualTo(137);
        assertThat(events)
                .containsExactly("Waiting for the services to stop", "notified while alive: true");
    }
}
