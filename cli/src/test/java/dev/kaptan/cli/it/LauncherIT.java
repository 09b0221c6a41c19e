package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
import java.util.stream.Stream;

/** Tests the commands that need no running cluster, through {@code ./kaptan}. */
class LauncherIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The real build, for the commands that the launcher delegates to Java. */
    static final Map<String, String> BUILT =
            Map.of(
                    "KAPTAN_DIST",
                    LaunchedCluster.ROOT.resolve("cli/target/kaptan").toString(),
                    "KAPTAN_NO_AOT",
                    "yes");

    @TempDir private Path directory;

    private static ExternalCommand.Result launcher(
            Map<String, String> environment, String... args) {
        return ExternalCommand.of(
                        Stream.concat(Stream.of("./kaptan"), Arrays.stream(args))
                                .toArray(String[]::new))
                .in(LaunchedCluster.ROOT)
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

        var started =
                launcher(
                        Map.of(
                                "LC_ALL",
                                "C",
                                "JAVA_HOME",
                                directory.resolve("jdk").toString(),
                                "KAPTAN_DIST",
                                BUILT.get("KAPTAN_DIST"),
                                "KAPTAN_NO_AOT",
                                "yes"),
                        "up",
                        "--data-dir",
                        directory.resolve("data").toString());
        assertThat(started.output()).isEqualTo("UTF-8\n");
    }

    @Test
    void doctorReportsProblemsAndFixes() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var port = String.valueOf(taken.getLocalPort());
            var found =
                    launcher(
                            Map.of(
                                    "KAPTAN_DIST",
                                    BUILT.get("KAPTAN_DIST"),
                                    "HTTPS_PROXY",
                                    "http://proxy:3128",
                                    "NO_PROXY",
                                    "example.org",
                                    "no_proxy",
                                    ""),
                            "doctor",
                            "--state-port",
                            port,
                            "--data-dir",
                            directory.resolve("data").toString());
            assertThat(found.exitCode()).isEqualTo(1);
            assertThat(found.output())
                    .containsPattern("FIX   port " + port + " is .*--state-port")
                    .contains("export NO_PROXY=127.0.0.1,localhost,example.org");
        }
        assertThat(directory.resolve("data")).doesNotExist();
    }

    @Test
    void shellCompletionCoversCommandsAndArguments() {
        var script =
                """
                source <(./kaptan completion bash)
                COMP_LINE="./kaptan sn" COMP_WORDS=(./kaptan sn) COMP_CWORD=1; _complete_kaptan; echo "${COMPREPLY[@]}"
                COMP_LINE="./kaptan snapshot l" COMP_WORDS=(./kaptan snapshot l) COMP_CWORD=2; _complete_kaptan; echo "${COMPREPLY[@]}"
                COMP_LINE="./kaptan up --man" COMP_WORDS=(./kaptan up --man) COMP_CWORD=2; _complete_kaptan; echo "${COMPREPLY[@]}"
                """;
        var args =
                ExternalCommand.of("bash", "-c", script)
                        .in(LaunchedCluster.ROOT)
                        .with(BUILT)
                        .run(TIMEOUT);
        assertThat(args.orThrow().lines()).containsExactly("snapshot", "load list", "--manifests");
        assertThat(launcher(BUILT, "completion", "tcsh").exitCode()).isEqualTo(1);
    }

    @Test
    void shellCompletionOffersTheNamesOfClustersAndSnapshots() throws IOException {
        var snapshot = Files.createDirectories(directory.resolve("kaptan/staging/snapshots/clean"));
        Files.createFile(snapshot.resolve("state"));
        var script =
                """
                export XDG_DATA_HOME=$1
                kaptan() { sh "$KAPTAN_DIST/bin/kaptan" "$@"; }
                source <(kaptan completion bash)
                try() { COMP_LINE="$*" COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _complete_kaptan_names; echo "${COMPREPLY[@]}"; }
                try kaptan status --name st
                try kaptan snapshot --name staging load ''
                try kaptan sn
                """;
        var words =
                ExternalCommand.of("bash", "-c", script, "bash", directory.toString())
                        .with(BUILT)
                        .run(TIMEOUT);
        assertThat(words.orThrow().lines()).containsExactly("staging", "clean", "snapshot");
    }

    /** The marker is a pipe, so the command is certain to be running when the signal arrives. */
    @ParameterizedTest
    @ValueSource(strings = {"up", "down", "reset", "snapshot save one"})
    void anInterruptedCommandPrintsOneLine(String command) {
        var script =
                """
                mkfifo "$1/kaptan-format"
                ./kaptan $2 --data-dir "$1" 2>&1 &
                exec 3>"$1/kaptan-format"
                kill $!
                wait $! || echo $?
                """;
        var result =
                ExternalCommand.of("bash", "-c", script, "bash", directory.toString(), command)
                        .in(LaunchedCluster.ROOT)
                        .with(BUILT)
                        .run(TIMEOUT);
        assertThat(result.orThrow().lines())
                .containsExactly(
                        "kaptan: interrupted; run the command again to complete it", "143");
    }

    @Test
    void namedClustersHaveTheirOwnDirectory() throws Exception {
        var environment = BUILT;
        var named = LaunchedCluster.ROOT.resolve(".kaptan-launcher-it");
        try {
            Files.createDirectories(named.resolve("pki"));
            assertThat(launcher(environment, "list").output())
                    .containsPattern("launcher-it +stopped");
        } finally {
            LaunchedCluster.delete(named);
        }
        assertThat(launcher(environment, "status", "--name", "../x").errors())
                .contains("invalid cluster name '../x'");
        assertThat(launcher(environment, "status", "--name", "a", "--data-dir", "b").errors())
                .contains("--name and --data-dir are mutually exclusive");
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
        assertThat(systemd.setting("ExecStop")).contains("\"down\" \"--keep-pods\"");
        assertThat(data.resolve("config.yaml")).content().contains("\nnodes: 3\n");
        launcher(environment, "restart", "--nodes", "2", at[0], at[1]).orThrow();
        assertThat(systemd.calls()).contains("\nrestart kaptan-");
        assertThat(data.resolve("config.yaml")).content().contains("\nnodes: 2\n");
        assertThat(systemd.unit()).as("shown to everybody").doesNotContain("word");
        assertThat(systemd.unit()).as("none of its words ran").contains("# kaptan down kills");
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
                .startsWith("This cluster starts at boot");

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

    @Test
    void reportsAJavaThatIsTooOldInOneLine() throws Exception {
        var script = Files.readString(Path.of(BUILT.get("KAPTAN_DIST"), "bin/kaptan"));
        var bin = Files.createDirectories(directory.resolve("old/bin"));
        Files.writeString(bin.resolveSibling("release"), "JAVA_VERSION=\"21.0.2\"\n");
        Files.createSymbolicLink(bin.resolve("java"), Path.of("/bin/sh"));
        // No installed Java is new enough for this copy.
        var copy = Files.writeString(bin.resolve("kaptan"), script.replace("-ge 25", "-ge 999"));
        var result =
                ExternalCommand.of("sh", copy.toString(), "up")
                        .with(Map.of("JAVA_HOME", bin.getParent().toString()))
                        .run(TIMEOUT);
        assertThat(result.exitCode()).isOne();
        assertThat(result.errors().lines())
                .singleElement()
                .asString()
                .contains("Java 25 or newer is required");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Library/Java/JavaVirtualMachines/a/Contents/Home",
                "brew/opt/openjdk/libexec/openjdk.jdk/Contents/Home",
                ".asdf/installs/java/a"
            })
    void theBuildAndTheLauncherFindTheSameJava(String place) throws Exception {
        var bin = Files.createDirectories(directory.resolve(place).resolve("bin"));
        Files.writeString(bin.resolveSibling("release"), "JAVA_VERSION=\"999\"\n");
        Files.createSymbolicLink(bin.resolve("java"), Path.of("/bin/echo"));
        Files.createSymbolicLink(bin.resolve("javac"), Path.of("/bin/echo"));
        var script = Files.readString(Path.of(BUILT.get("KAPTAN_DIST"), "bin/kaptan"));
        var copy = Files.writeString(bin.resolve("kaptan"), script.replace("-ge 25", "-ge 999"));
        var home = Map.of("HOME", directory.toString(), "HOMEBREW_PREFIX", directory + "/brew");

        var build = ExternalCommand.of("sh", copy.toString(), "--print-jdk").with(home);
        var launcher = ExternalCommand.of("sh", copy.toString(), "up").with(home);

        assertThat(build.run(TIMEOUT).orThrow()).contains(place);
        assertThat(launcher.run(TIMEOUT).orThrow()).contains("dev.kaptan.cli.Main up");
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
                .contains("Warning: ", data.getParent().toString());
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
            assertThat(launcher(BUILT, command, "--data-dir", data).errors())
                    .contains("Kaptan is not running: ./kaptan up --data-dir");
        }
        assertThat(launcher(BUILT, "snapshot", "save", "--data-dir", data).errors())
                .contains("kaptan snapshot save NAME");
    }

    /** Compose and Helm start these classes with all of the distribution's libraries. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev.kaptan.scheduler.SchedulerApplication",
                "dev.kaptan.controller.ControllerApplication"
            })
    void aPackagedServiceStartsFarEnoughToReadItsCredentials(String application) {
        var kubeconfig = directory.resolve("missing.conf").toString();
        var output =
                ExternalCommand.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                BUILT.get("KAPTAN_DIST") + "/lib/*",
                                application,
                                "--server.port=0",
                                "--kaptan.client.kubeconfig=" + kubeconfig)
                        .run(TIMEOUT)
                        .all();

        assertThat(output).contains(kubeconfig).doesNotContain("NoClassDefFoundError");
    }
}
