package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.build.SourceTree;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Keeps the CLI and the build usable on other hosts. */
class PortabilityTest {

    private static final List<Path> COMMAND_SOURCES =
            List.of(
                    SourceTree.ROOT.resolve("cli/src/main/java"),
                    SourceTree.ROOT.resolve("cluster/standalone/src/main/java"));

    private static final Pattern LINUX_ONLY =
            Pattern.compile(
                    "\"/(proc|sys|run|etc)[/\"]|\"(setsid|systemctl|nsenter|unshare|flock|u?mount|ip|nft)\"|import"
                        + " java\\.lang\\.foreign\\.");

    /** Whatever needs Linux is behind {@code Platform} (ADR 49). */
    @Test
    void onlyThePlatformPackageUsesLinuxPathsProgramsOrSystemCalls() throws IOException {
        var packages = new TreeSet<String>();
        for (var file : SourceTree.mainFiles()) {
            if (COMMAND_SOURCES.stream().anyMatch(file::startsWith)
                    && LINUX_ONLY.matcher(Files.readString(file)).find()) {
                packages.add(file.getParent().toString().replaceFirst(".*/dev/kaptan/", ""));
            }
        }
        // Cluster files name paths in kind's nodes, which are compared and never opened.
        assertThat(packages)
                .containsExactly(
                        "cli/clusterfile", "standalone/platform", "standalone/platform/rootless");
    }

    /** The JDK on the PATH may be older than the one that builds. */
    @Test
    void theBuildStartsNoJdkProgramFromThePath() throws IOException {
        var executable = Pattern.compile("<executable>(.*)</executable>");
        var programs = new TreeSet<String>();
        try (var files = Files.find(SourceTree.ROOT, 4, (file, _) -> file.endsWith("pom.xml"))) {
            for (var pom : files.toList()) {
                executable
                        .matcher(Files.readString(pom))
                        .results()
                        .forEach(match -> programs.add(match.group(1)));
            }
        }
        assertThat(programs)
                .filteredOn(program -> !program.startsWith("${jdk.bin}"))
                .isNotEmpty()
                .allMatch(script -> script.contains("/../tools/"));
    }
}
