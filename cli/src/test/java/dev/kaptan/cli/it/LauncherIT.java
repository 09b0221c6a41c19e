package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.cli.datadir.DataDirectoryMarker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Tests the launcher's own logic in {@code ./kaptan up}, using a stub build that has no classes and
 * exits immediately.
 */
class LauncherIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final String TRAINS = "Preparing a fast start";

    /** The real build, for the commands that the launcher delegates to Java. */
    static final Map<String, String> BUILT =
            Map.of(
                    "KAPTAN_DIST",
                    TestCluster.ROOT.resolve("cli/target/kaptan").toString(),
                    "KAPTAN_NO_AOT",
                    "yes");

    @TempDir private Path directory;

    private String up() {
        return up("data");
    }

    private String up(String data) {
        return ExternalCommand.of(
                        "./kaptan", "up", "--data-dir", directory.resolve(data).toString())
                .in(TestCluster.ROOT)
                .with(
                        Map.of(
                                "KAPTAN_DIST",
                                directory.resolve("dist").toString(),
                                "KAPTAN_NO_AOT",
                                "")) // overrides the caller's setting
                .run(TIMEOUT)
                .all();
    }

    /** As on a host where the training run takes longer than the cache is worth. */
    @Test
    void aFailedAotCacheIsAttemptedOncePerBuild() throws Exception {
        var library = Files.createDirectories(directory.resolve("dist/lib")).resolve("new.jar");
        assertThat(up()).contains(TRAINS, "there is no cache").contains("kaptan: it did not start");
        assertThat(up()).doesNotContain(TRAINS, "cache").contains("kaptan: it did not start");
        Thread.sleep(10);
        Files.createFile(library);
        assertThat(up()).contains(TRAINS);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "flock is on Linux only")
    void clustersThatStartConcurrentlyBuildOneCache() throws Exception {
        Files.createDirectories(directory.resolve("dist/lib"));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var starts =
                    Stream.of("a", "b", "c", "d")
                            .map(data -> CompletableFuture.supplyAsync(() -> up(data), threads))
                            .toList();
            assertThat(starts.stream().map(CompletableFuture::join))
                    .allMatch(args -> args.contains("kaptan: it did not start"))
                    .filteredOn(args -> args.contains(TRAINS))
                    .hasSize(1);
        }
    }

    private static ExternalCommand.Result launcher(
            Map<String, String> environment, String... args) {
        return ExternalCommand.of(
                        Stream.concat(Stream.of("./kaptan"), Arrays.stream(args))
                                .toArray(String[]::new))
                .in(TestCluster.ROOT)
                .with(environment)
                .run(TIMEOUT);
    }

    /** Debian images contain such names, and the host that starts Kaptan may have no locale. */
    @Test
    void javaSupportsNonAsciiFileNames() throws Exception {
        var programs = Files.createDirectories(directory.resolve("jdk/bin"));
        Files.writeString(programs.resolveSibling("release"), "JAVA_VERSION=\"25\"\n");
        for (var name : List.of("java", "javac")) {
            var program = programs.resolve(name);
            Files.writeString(program, "#!/bin/sh\nlocale charmap\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        }
        Files.createDirectories(directory.resolve("dist/lib"));
        var started =
                launcher(
                        Map.of(
                                "LC_ALL",
                                "C",
                                "JAVA_HOME",
                                directory.resolve("jdk").toString(),
                                "KAPTAN_DIST",
                                directory.resolve("dist").toString(),
                                "KAPTAN_NO_AOT",
                                "yes"),
                        "up",
                        "--data-dir",
                        directory.resolve("data").toString());
        assertThat(started.errors()).endsWith(": UTF-8\n");
    }

    @Test
    void doctorReportsProblemsAndFixes() throws Exception {
        var kernel = Files.createDirectories(directory.resolve("proc/sys/fs/inotify"));
        Files.writeString(kernel.resolve("max_user_instances"), "128\n");
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var port = String.valueOf(taken.getLocalPort());
            var found =
                    launcher(
                            Map.of(
                                    "HTTPS_PROXY",
                                    "http://proxy:3128",
                                    "NO_PROXY",
                                    "example.org",
                                    "KAPTAN_DOCTOR_PROC",
                                    directory.resolve("proc").toString()),
                            "doctor",
                            "--state-port",
                            port,
                            "--data-dir",
                            directory.resolve("data").toString());
            assertThat(found.exitCode()).isEqualTo(1);
            assertThat(found.output())
                    .contains("FIX   port " + port + " is taken")
                    .contains("start with another --state-port")
                    .contains("export NO_PROXY=127.0.0.1,localhost,example.org")
                    .contains("sudo sysctl fs.inotify.max_user_instances=8192");
        }
        assertThat(directory.resolve("data")).doesNotExist();
    }

    @Test
    void shellCompletionCoversCommandsAndArguments() {
        var script =
                """
                source <(./kaptan completion bash)
                COMP_WORDS=(./kaptan sn) COMP_CWORD=1; _kaptan; echo "${COMPREPLY[@]}"
                COMP_WORDS=(./kaptan snapshot l) COMP_CWORD=2; _kaptan; echo "${COMPREPLY[@]}"
                COMP_WORDS=(./kaptan up --man) COMP_CWORD=2; _kaptan; echo "${COMPREPLY[@]}"
                """;
        var args = ExternalCommand.of("bash", "-c", script).in(TestCluster.ROOT).run(TIMEOUT);
        assertThat(args.orThrow().lines()).containsExactly("snapshot", "load list", "--manifests");
        assertThat(launcher(Map.of(), "completion", "tcsh").exitCode()).isEqualTo(1);
    }

    @Test
    void namedClustersHaveTheirOwnDirectory() throws Exception {
        var environment = Map.<String, String>of();
        var named = TestCluster.ROOT.resolve(".kaptan-launcher-it");
        try {
            Files.createDirectories(named.resolve("pki"));
            assertThat(launcher(environment, "list").output())
                    .containsPattern("launcher-it +stopped");
        } finally {
            TestCluster.delete(named);
        }
        assertThat(launcher(environment, "status", "--name", "../x").errors())
                .contains("'../x' is no name for a cluster");
        assertThat(launcher(environment, "status", "--name", "a", "--data-dir", "b").errors())
                .contains("a cluster has --name or --data-dir, not both");
    }

    @Test
    void systemdStartsAClusterWithTheOptionsThatWereGiven() throws Exception {
        var systemd = FakeSystemd.in(directory.resolve("systemd"));
        var environment = environment(systemd);
        environment.put("HTTPS_PROXY", "http://me:pass\"word$@proxy:3128");
        environment.put("JAVA_HOME", "");
        var data = directory.resolve("50% of $a");
        var at = new String[] {"--data-dir", data.toString()};
        assertThat(launcher(environment, "autostart", "on", at[0], at[1]).errors())
                .contains("there is no cluster in " + data);

        cluster(data);
        launcher(environment, "autostart", "on", "--nodes", "3", at[0], at[1]).orThrow();
        assertThat(systemd.setting("ExecStart"))
                .contains("\"up\" \"--data-dir\"")
                .endsWith("/50%% of $$a\"");
        assertThat(data.resolve("config.yaml")).content().contains("\nnodes: 3\n");
        assertThat(systemd.unit()).as("shown to everybody").doesNotContain("word");
        assertThat(systemd.unit()).as("none of its words ran").contains("# ./kaptan down waits");
        assertThat(data.resolve("autostart"))
                .content()
                .contains(
                        "HTTPS_PROXY=\"http://me:pass\\\"word\\$@proxy:3128\"\n", "JAVA_HOME=\"/");
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(data.resolve("autostart"))))
                .isEqualTo("rw-------");
        assertThat(systemd.calls()).contains("daemon-reload\n", "enable -q kaptan-");
        if (ExternalCommand.of("sh", "-c", "command -v systemd-analyze").run(TIMEOUT).exitCode()
                == 0) {
            var file = systemd.file().toString();
            ExternalCommand.of("systemd-analyze", "verify", file).run(TIMEOUT).orThrow();
        }
        assertThat(launcher(environment, "autostart", at[0], at[1]).output())
                .startsWith("This cluster starts with the machine");

        Files.writeString(
                systemd.file(),
                systemd.unit().replace("Kaptan cluster in /", "Kaptan cluster in /x/"));
        assertThat(launcher(environment, "autostart", "on", at[0], at[1]).errors())
                .contains("starts another cluster (/x/");
        launcher(environment, "autostart", "off", at[0], at[1]).orThrow();
        assertThat(systemd.hasUnit()).as("the other's").isTrue();
    }

    private static Path cluster(Path data) throws IOException {
        DataDirectoryMarker.claim(data);
        Files.createDirectories(data.resolve("pki"));
        return data;
    }

    private static Map<String, String> environment(FakeSystemd systemd) {
        var environment = new HashMap<>(systemd.environment());
        environment.putAll(BUILT);
        return environment;
    }

    /** Otherwise systemd would treat the killed process as failed and restart the cluster. */
    @Test
    void systemdIsNotifiedBeforeAHungClusterIsKilled() throws Exception {
        var systemd = FakeSystemd.in(directory.resolve("systemd"));
        var data = cluster(directory.resolve("stuck"));
        launcher(environment(systemd), "autostart", "on", "--data-dir", data.toString()).orThrow();
        var environment = new HashMap<>(systemd.environment());
        environment.put("root", TestCluster.ROOT.toString());
        environment.put("data", data.toString());
        ExternalCommand.of("bash", "-euc", ". \"$root/tools/autostart\"; expect_end")
                .with(environment)
                .run(TIMEOUT)
                .orThrow();
        assertThat(systemd.calls())
                .endsWith("--no-block stop " + systemd.file().getFileName() + "\n");
    }

    @Test
    void rootIsWarnedAboutFilesThatOtherUsersCanReplace() throws Exception {
        assumeThat(System.getProperty("user.name")).isEqualTo("root");
        var systemd = FakeSystemd.in(directory.resolve("systemd"));
        var data = cluster(directory.resolve("shared/data"));
        Files.setPosixFilePermissions(
                data.getParent(), PosixFilePermissions.fromString("rwxrwxrwx"));
        var on = new String[] {"autostart", "on", "--data-dir", data.toString()};
        assertThat(launcher(environment(systemd), on).output())
                .contains("Careful: ", data.getParent().toString());
    }

    @Test
    void rejectsAnUnknownLogFormat() {
        assertThat(
                        launcher(
                                        BUILT,
                                        "up",
                                        "--logging-format=xml",
                                        "--data-dir",
                                        directory.toString())
                                .errors())
                .contains("--logging-format must be text or json, not 'xml'");
    }

    @Test
    void commandsReportThatNoClusterIsRunning() throws Exception {
        var data = Files.createDirectories(directory.resolve("data/pki")).getParent().toString();
        for (var command : List.of("pause", "resume")) {
            assertThat(launcher(Map.of(), command, "--data-dir", data).errors())
                    .contains("Kaptan does not run: ./kaptan up --data-dir");
        }
        assertThat(launcher(Map.of(), "snapshot", "save", "--data-dir", data).errors())
                .contains("say ./kaptan snapshot save NAME");
    }
}
