package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Tests the training of the startup caches, on a copy of the build that has none. */
@EnabledIf(
        value = "dev.kaptan.cli.it.ControlPlaneIT#canSimulateHosts",
        disabledReason = "needs root")
@Tag("nightly")
class StartupCacheIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir private Path directory;
    private Path build;
    private Path caches;
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void install() throws IOException {
        build = Files.createDirectory(directory.toRealPath().resolve("my build"));
        caches = directory.resolve("cache/kaptan/installations" + build);
        ExternalCommand.of("cp", "-a", "bin", "lib", build.toString())
                .in(LaunchedCluster.DIST)
                .run(TIMEOUT)
                .orThrow();
        environment.putAll(
                Map.of(
                        "CI",
                        "",
                        "KAPTAN_NO_AOT",
                        "",
                        "XDG_CACHE_HOME",
                        directory + "/cache",
                        "XDG_DATA_HOME",
                        directory + "/data"));
    }

    @AfterEach
    void resetLeavesNoProcess() {
        kaptan("reset").orThrow();
        assertThat(trainers()).isEmpty();
    }

    private ExternalCommand.Result kaptan(String... arguments) {
        return ExternalCommand.of(
                        Stream.concat(Stream.of("sh", build + "/bin/kaptan"), Stream.of(arguments))
                                .toArray(String[]::new))
                .with(environment)
                .run(TIMEOUT);
    }

    private void up() {
        var ports = FreePorts.find(1);
        kaptan("up", "--engine=simulated", "--port=" + ports.api(), "--state-port=" + ports.state())
                .orThrow();
    }

    private List<ProcessHandle> trainers() {
        return ProcessHandle.allProcesses()
                .filter(process -> commandLine(process).contains("--training-dir=" + caches))
                .toList();
    }

    private static String commandLine(ProcessHandle process) {
        return process.info().commandLine().orElse("");
    }

    private Optional<ProcessHandle> trainingCluster() {
        return trainers().stream()
                .filter(process -> commandLine(process).matches("\\S*/java .*AOTCacheOutput.*"))
                .findFirst();
    }

    private String classesOfACommand() {
        environment.put("JDK_JAVA_OPTIONS", "-Xlog:class+load");
        var output = kaptan("version").orThrow();
        environment.remove("JDK_JAVA_OPTIONS");
        return output.lines()
                .filter(line -> line.contains(" dev.kaptan.cli.Main "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aStartTrainsInTheBackgroundUntilDown() throws IOException {
        up();
        var training =
                Path.of(
                        "/proc/"
                                + Polling.await("the training")
                                        .until(this::trainingCluster, Optional::isPresent)
                                        .orElseThrow()
                                        .pid());

        assertThat(Files.readString(training.resolve("stat")).split(" ")[18])
                .as("nice")
                .isEqualTo("19");
        if (Files.exists(training.resolve("autogroup"))) {
            assertThat(Files.readString(training.resolve("autogroup"))).contains("nice 19");
        }
        assertThat(Files.readSymbolicLink(training.resolve("ns/net")))
                .isNotEqualTo(Files.readSymbolicLink(Path.of("/proc/self/ns/net")));
        assertThat(classesOfACommand()).contains("shared objects file");

        kaptan("down").orThrow();
        assertThat(trainers()).isEmpty();
        assertThat(caches.toFile().list())
                .doesNotContain("background-training", "kaptan.aot", "kaptan.aot.failed");
    }

    @Test
    void aCiHostAndAnUnwritableCacheGetNoTraining() throws IOException {
        environment.put("CI", "true");
        up();
        assertThat(caches).doesNotExist();

        environment.put("CI", "");
        Files.createFile(directory.resolve("cache"));
        kaptan("restart").orThrow();
        assertThat(trainers()).isEmpty();
        assertThat(kaptan("create-cache").exitCode()).isOne();
    }

    @Test
    void damagedCachesCostOnlySpeed() throws IOException {
        environment.put("CI", "true");
        var concurrent = CompletableFuture.supplyAsync(() -> kaptan("create-cache"));
        kaptan("create-cache").orThrow();
        var created = Files.getLastModifiedTime(caches.resolve("kaptan.aot"));
        concurrent.join().orThrow();
        assertThat(Files.getLastModifiedTime(caches.resolve("kaptan.aot")))
                .as("trained once")
                .isEqualTo(created);
        assertThat(caches.resolve("kaptan.aot.log")).content().doesNotContain("Training continues");
        assertThat(kaptan("doctor").output()).contains("clusters start with the AOT cache");

        for (var name : List.of("kaptan.aot", "commands.jsa")) {
            try (var file = FileChannel.open(caches.resolve(name), StandardOpenOption.WRITE)) {
                file.truncate(file.size() - 1);
            }
        }
        environment.put("CI", "");
        up();
        Polling.await("a new training").until(this::trainingCluster, Optional::isPresent);
    }

    @Test
    void aFailedTrainingIsNotRepeatedUntilTheNextBuild() throws IOException {
        environment.put("KAPTAN_TIERED", "invalid");
        assertThat(kaptan("create-cache").errors())
                .contains("the cache was not created: see " + caches);
        environment.remove("KAPTAN_TIERED");

        up();
        assertThat(trainers()).isEmpty();
        Files.createFile(build.resolve("lib/new"));
        assertThat(classesOfACommand()).contains("kaptan-cli-");
        kaptan("restart").orThrow();
        assertThat(trainers()).isNotEmpty();
    }
}
