package dev.kaptan.testing;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A Maven or Gradle project outside the build, which uses the artifacts in the local repository.
 */
public record ExampleProject(Path project) {

    private static final String GRADLE = "gradle=9";

    /** Returns the code blocks of one language in a Markdown page. */
    public static List<String> blocks(String markdown, String language) {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(markdown)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /**
     * Runs {@code mvn test}, and returns its output. Failsafe must pass {@code maven.home} and
     * {@code maven.repo.local}.
     *
     * @param home the JVM that runs the tests
     * @param option a further argument, or null
     */
    public String test(Path home, @Nullable String option)
            throws IOException, InterruptedException {
        var maven =
                new ProcessBuilder(
                        System.getProperty("maven.home") + "/bin/mvn",
                        "-B",
                        "-ntp",
                        localRepository(),
                        "-Djvm=" + home.resolve("bin/java"),
                        "test");
        if (option != null) {
            maven.command().add(option);
        }
        return run(maven);
    }

    /**
     * Runs {@code gradle test}, and returns its output. Gradle comes from conda-forge, because only
     * a nightly test needs it.
     *
     * @param tools a directory for Gradle and its caches
     */
    public String testWithGradle(Path tools) throws IOException, InterruptedException {
        var gradle = tools.resolve("gradle/bin/gradle");
        if (!Files.exists(gradle)) {
            var output =
                    run(
                            new ProcessBuilder(
                                    "micromamba",
                                    "create",
                                    "-y",
                                    "-q",
                                    "--no-deps",
                                    "--override-channels",
                                    "-c",
                                    "conda-forge",
                                    "-p",
                                    tools.resolve("gradle").toString(),
                                    GRADLE));
            if (!Files.exists(gradle)) {
                throw new AssertionError("Gradle was not installed: " + output);
            }
        }
        return run(
                new ProcessBuilder(
                        gradle.toString(),
                        "--no-daemon",
                        "--console=plain",
                        "--gradle-user-home=" + tools.resolve("home"),
                        localRepository(),
                        "test"));
    }

    private static String localRepository() {
        return "-Dmaven.repo.local=" + System.getProperty("maven.repo.local");
    }

    private String run(ProcessBuilder tool) throws IOException, InterruptedException {
        var output = project.resolve("output");
        tool.directory(project.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        tool.environment()
                .putAll(
                        Map.of(
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "JAVA_TOOL_OPTIONS",
                                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
        tool.environment()
                .keySet()
                .removeAll(List.of("MAVEN_OPTS", "MAVEN_PROJECTBASEDIR", "MAVEN_CMD_LINE_ARGS"));
        var process = tool.start();
        try {
            if (!process.waitFor(10, TimeUnit.MINUTES)) {
                throw new AssertionError(
                        tool.command().get(0) + " did not end: " + Files.readString(output));
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}
