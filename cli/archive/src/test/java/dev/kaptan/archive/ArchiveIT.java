package dev.kaptan.archive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Uses each release archive as a new user does: without Maven, a checkout or write access to it.
 */
class ArchiveIT {

    private static final String NAME = System.getProperty("kaptan.archive");
    private static final Path TARGET = Path.of("target").toAbsolutePath();

    @TempDir Path directory;

    private Path script() {
        return directory.resolve("my tools").resolve(NAME).resolve("bin/kaptan");
    }

    private String run(String javaHome, String... command) throws Exception {
        var output = directory.resolve("output");
        var builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(
                        Map.of(
                                "HOME",
                                directory.resolve("home").toString(),
                                "JAVA_HOME",
                                javaHome,
                                "KAPTAN_NO_AOT",
                                "yes"));
        var process = builder.start();
        if (!process.waitFor(Duration.ofMinutes(5))) {
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).as(Files.readString(output)).isZero();
        return Files.readString(output);
    }

    private void unpack(String archive) throws Exception {
        var tools = Files.createDirectory(directory.resolve("my tools")).toString();
        run("", "tar", "-xzf", TARGET.resolve(archive).toString(), "-C", tools);
        run("", "chmod", "-R", "a-w", tools);
    }

    private List<String> installedFiles() throws IOException {
        try (var files = Files.walk(directory.resolve("my tools"))) {
            return files.map(Path::toFile)
                    .map(file -> file + " " + file.length() + " " + file.lastModified())
                    .toList();
        }
    }

    private void runsACluster(String javaHome) throws Exception {
        var installed = installedFiles();
        var kaptan = Files.createSymbolicLink(directory.resolve("link"), script()).toString();
        try {
            assertThat(run(javaHome, kaptan, "up", "--engine", "simulated", "--name", "try"))
                    .contains("1 of 1 nodes ready", "with kaptan down --name try");
            assertThat(directory.resolve("home/.local/share/kaptan/try/kubeconfig")).exists();
            assertThat(run(javaHome, kaptan, "list")).containsPattern("try +running");
            assertThat(run(javaHome, kaptan, "status", "--name", "try")).contains("node-1 Ready");
            run(javaHome, kaptan, "kubeconfig", "--merge", "--name", "try");
            assertThat(directory.resolve("home/.kube/config"))
                    .content()
                    .contains("current-context: kaptan-try");
        } finally {
            run(javaHome, kaptan, "reset", "--name", "try");
        }
        assertThat(directory.resolve("home/.kube/config")).content().doesNotContain("kaptan");
        assertThat(installedFiles()).containsExactlyInAnyOrderElementsOf(installed);
    }

    @Test
    void theGenericArchiveRunsAClusterOnAnInstalledJava() throws Exception {
        unpack(NAME + ".tar.gz");
        runsACluster(System.getProperty("java.home"));
    }

    @Test
    void theInstallScriptInstallsTheBuiltArchive() throws Exception {
        var output =
                run(
                        System.getProperty("java.home"),
                        "sh",
                        Path.of("src/install.sh").toAbsolutePath().toString(),
                        "--from",
                        TARGET.resolve(NAME + ".tar.gz").toString(),
                        "--prefix",
                        "my tools",
                        "version");
        var version = NAME.substring("kaptan-".length());
        assertThat(output).contains("Kaptan " + version + ",", "+kaptan." + version);
    }

    @Test
    void theArchiveHasAReadmeOfItsOwnAndNamesTheCommitOfItsBuild() throws Exception {
        unpack(NAME + ".tar.gz");
        var javaHome = System.getProperty("java.home");
        var built = Path.of("../target/kaptan/bin/kaptan").toAbsolutePath().toString();

        assertThat(directory.resolve("my tools/" + NAME + "/README.md"))
                .hasSameTextualContentAs(Path.of("src/assembly/README.md"));
        assertThat(run(javaHome, script().toString(), "version"))
                .isEqualTo(run(javaHome, "sh", built, "version"));
    }

    @Test
    void theZipHasTheSameFilesAsTheTar() throws Exception {
        var inTar =
                run("", "tar", "-tzf", TARGET.resolve(NAME + ".tar.gz").toString())
                        .lines()
                        .filter(name -> !name.endsWith("/"));
        try (var zip = new ZipFile(TARGET.resolve(NAME + ".zip").toFile())) {
            assertThat(zip.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName))
                    .containsExactlyInAnyOrderElementsOf(inTar.toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".tar.gz", ".zip", ".cdx.json"})
    void theChecksumMatches(String suffix) throws Exception {
        var digest =
                MessageDigest.getInstance("SHA-256")
                        .digest(Files.readAllBytes(TARGET.resolve(NAME + suffix)));
        assertThat(Files.readAllLines(TARGET.resolve("SHA256SUMS")))
                .contains(HexFormat.of().formatHex(digest) + " *" + NAME + suffix);
    }

    @Test
    void theArchiveHasTheFilesThatTheServiceImageNeeds() throws Exception {
        unpack(NAME + ".tar.gz");
        assertThat(directory.resolve("my tools/" + NAME + "/image").toFile().list())
                .contains("jvm.options", "service-entrypoint");
    }

    @Test
    void theNoticesListEveryLibraryAndIncludeTheirFiles() throws Exception {
        unpack(NAME + ".tar.gz");
        var notices = directory.resolve("my tools/" + NAME + "/third-party");
        var libraries =
                JsonMapper.shared()
                        .readTree(TARGET.resolve(NAME + ".cdx.json"))
                        .path("components")
                        .valueStream()
                        .map(each ->
                                each.path("group").asString() + ":" + each.path("name").asString())
                        .filter(name -> !name.startsWith("dev.kaptan:"))
                        .map(name -> "\n" + name + ":")
                        .toList();
        assertThat(notices.resolve("THIRD-PARTY.txt")).content().contains(libraries);
        assertThat(notices.resolve("org.apache.ratis/ratis-server/META-INF/NOTICE")).exists();
    }

    @Test
    void theBillOfMaterialsListsEveryLibrary() throws Exception {
        var bom = JsonMapper.shared().readTree(TARGET.resolve(NAME + ".cdx.json"));
        var listed =
                bom.path("components")
                        .valueStream()
                        .map(component ->
                                component.path("name").asString()
                                        + "-"
                                        + component.path("version").asString()
                                        + ".jar")
                        .toList();
        try (var zip = new ZipFile(TARGET.resolve(NAME + ".zip").toFile())) {
            assertThat(
                            zip.stream()
                                    .map(entry -> Path.of(entry.getName()).getFileName().toString())
                                    .filter(name -> name.endsWith(".jar")))
                    .isNotEmpty()
                    .isSubsetOf(listed);
        }
    }
}
