package dev.kaptan.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testing.ExampleProject;
import dev.kaptan.testing.OlderJavaHomes;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

/** Builds the projects in cluster/examples against the installed artifacts, as their users do. */
@Tag("nightly")
class ClusterExamplesIT {

    @TempDir private Path project;

    @ParameterizedTest(name = "{0}")
    @CsvSource({"admission-plugin, 1", "scheduler-plugin, 1", "control-plane, 2"})
    void itsTestsPassAndItsTutorialShowsItsCode(String name, int tests) throws Exception {
        assumeThat(OlderJavaHomes.of("21").resolve("bin/java"))
                .as("Java 21 is installed")
                .isExecutable();
        build(name, tests, OlderJavaHomes.of("21"));
    }

    /** It needs Docker, and the store needs Java 25. */
    @Test
    void anApplicationKeepsItsClusterInPostgresql() throws Exception {
        build("spring-application", 1, Path.of(System.getProperty("java.home")));
    }

    @Test
    void anApplicationInMemoryRunsWithoutTheLibrariesOfTheStores() throws Exception {
        FileSystemUtils.copyRecursively(Path.of("../examples/admission-plugin"), project);

        assertThat(
                        new ExampleProject(project)
                                .test(Path.of(System.getProperty("java.home")), "dependency:list"))
                .contains("BUILD SUCCESS", "dev.kaptan:kaptan-cluster:jar")
                .doesNotContain(
                        "org.apache.ratis:", "io.grpc:", "io.netty:", "org.springframework.data:");
    }

    private void build(String name, int tests, Path java) throws Exception {
        FileSystemUtils.copyRecursively(Path.of("../examples", name), project);
        var code = new ArrayList<String>();
        try (var files = Files.walk(project.resolve("src/main/java"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                code.add(
                        Files.readString(file).replaceAll("(?m)^(package|import) .*\n", "").strip()
                                + "\n");
            }
        }

        assertThat(String.join("", code).lines()).hasSizeLessThan(60);
        assertThat(
                        ExampleProject.blocks(
                                Files.readString(Path.of("../../docs/tutorials", name + ".md")),
                                "java"))
                .containsAll(code);
        assertThat(new ExampleProject(project).test(java, null))
                .contains(
                        "Tests run: %d, Failures: 0, Errors: 0, Skipped: 0\n".formatted(tests),
                        "BUILD SUCCESS");
    }
}
