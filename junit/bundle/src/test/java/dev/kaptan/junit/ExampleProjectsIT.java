package dev.kaptan.junit;

import static dev.kaptan.testing.ExampleProject.blocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testing.ExampleProject;
import dev.kaptan.testing.OlderJavaHomes;

import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the projects in junit/examples against the installed kaptan-junit, as their users do. */
class ExampleProjectsIT {

    private static final Path EXAMPLES = Path.of("../examples");

    @TempDir private Path project;

    @Test
    void theOperatorsTestsPass() throws Exception {
        itsTestsPass("java-operator-sdk", 21, 11);
    }

    @Tag("nightly")
    @ParameterizedTest(name = "{0} on Java {1}")
    @CsvSource({
        "spring-cloud-kubernetes, 25, 2",
        "quarkus, 21, 1",
        "fabric8-6, 21, 2",
        "official-client, 21, 2"
    })
    void itsTestsPass(String name, int java, int tests) throws Exception {
        PathUtils.copyDirectory(EXAMPLES.resolve(name), project);
        assertTestsPass(java, tests, null);
    }

    /** The official client rejects a response with a field that is newer than its models. */
    @Test
    @Tag("nightly")
    void anOldOfficialClientWorksWithAnOldKubernetesVersion() throws Exception {
        PathUtils.copyDirectory(EXAMPLES.resolve("official-client"), project);
        var test = project.resolve("src/test/java/com/example/PodInformerTest.java");
        Files.writeString(
                test,
                Files.readString(test)
                        .replace("@KaptanTest", "@KaptanTest(kubernetesVersion = \"1.34\")"));
        assertTestsPass(25, 2, "-Dclient.version=24.0.0");
    }

    @Test
    @Tag("nightly")
    void gradleShowsTheHeadOfAFailureReport(@TempDir Path tools) throws Exception {
        PathUtils.copyDirectory(EXAMPLES.resolve("gradle"), project);
        var example = new ExampleProject(project);
        assertThat(example.testWithGradle(tools))
                .contains("BUILD SUCCESSFUL")
                .doesNotContain("The whole report");
        assertThat(project.resolve("build/test-results/test/TEST-com.example.WebTest.xml"))
                .content()
                .contains("tests=\"1\" skipped=\"0\" failures=\"0\"");

        var test = project.resolve("src/test/java/com/example/WebTest.java");
        Files.writeString(test, Files.readString(test).replace("assertEquals(3", "assertEquals(4"));
        var report = project.toRealPath().resolve("build/kaptan/WebTest.runsThreePods.txt");

        assertThat(example.testWithGradle(tools))
                .containsSubsequence(
                        "WebTest.runsThreePods failed: ",
                        "expected: <4> but was: <3>",
                        "Deployment web",
                        "The whole report: " + report.toUri())
                .contains("BUILD FAILED");
        assertThat(report)
                .content()
                .contains("Deployment web", "deployment-controller: create ReplicaSet");
    }

    /** The SDK's extension keeps its CRDs in static fields, so its classes cannot overlap. */
    @Test
    @Tag("nightly")
    void isolatedClassesOfTheOperatorSdkPassAmongParallelOnes() throws Exception {
        PathUtils.copyDirectory(EXAMPLES.resolve("java-operator-sdk"), project);
        var tests = project.resolve("src/test/java/com/example");
        Files.writeString(
                tests.resolve("LocallyRunCopyTest.java"),
                Files.readString(tests.resolve("LocallyRunOperatorTest.java"))
                        .replace("LocallyRunOperatorTest", "LocallyRunCopyTest"));
        var resources = Files.createDirectories(project.resolve("src/test/resources"));
        Files.writeString(
                resources.resolve("junit-platform.properties"),
                """
                junit.jupiter.execution.parallel.enabled=true
                junit.jupiter.execution.parallel.mode.classes.default=concurrent
                junit.jupiter.execution.parallel.config.strategy=fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism=3
                """);

        assertTestsPass(21, 3, "-Dtest=LocallyRun*,GreetingApplicationTest");
    }

    private void assertTestsPass(int java, int tests, String option) throws Exception {
        assertThat(mavenTest(java, option))
                .contains(
                        "Tests run: %d, Failures: 0, Errors: 0, Skipped: 0\n".formatted(tests),
                        "BUILD SUCCESS");
    }

    /**
     * Makes the change that the tutorial asks for, and compares the failure with the one that it
     * shows.
     */
    @Test
    @Tag("nightly")
    void theTutorialFindsItsBug() throws Exception {
        PathUtils.copyDirectory(EXAMPLES.resolve("java-operator-sdk"), project);
        var tutorial = Files.readString(Path.of("../../docs/tutorials/find-a-bug.md"));
        assertThat(blocks(tutorial, "java").getFirst())
                .isEqualToIgnoringWhitespace(
                        Files.readString(
                                        project.resolve(
                                                "src/test/java/com/example/GreetingExplorationTest.java"))
                                .replaceAll("(?m)^(package|import) .*", ""));
        var reconciler = project.resolve("src/main/java/com/example/GreetingReconciler.java");
        var change = blocks(tutorial, "diff").getFirst().lines().toList();
        Files.writeString(
                reconciler,
                Files.readString(reconciler).replace(side(change, "-"), side(change, "+")));
        assertThat(mavenTest(25, "-Dtest=GreetingExplorationTest"))
                .containsSubsequence(blocks(tutorial, "text"));
    }

    private static String side(List<String> diff, String sign) {
        return diff.stream()
                .filter(line -> line.startsWith(sign))
                .map(line -> line.substring(1).strip())
                .collect(Collectors.joining("\n"));
    }

    private String mavenTest(int java, String option) throws Exception {
        var home =
                java == 25
                        ? Path.of(System.getProperty("java.home"))
                        : OlderJavaHomes.of(Integer.toString(java));
        assumeThat(home.resolve("bin/java")).as("Java " + java + " is installed").isExecutable();
        return new ExampleProject(project).test(home, option);
    }
}
