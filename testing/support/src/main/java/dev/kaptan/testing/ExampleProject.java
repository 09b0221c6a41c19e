package dev.kaptan.testing;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A Maven project outside the build, which uses the artifacts in the local repository. */
public record ExampleProject(Path project) {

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
        var output = project.resolve("output");
        var maven =
                new ProcessBuilder(
                                System.getProperty("maven.home") + "/bin/mvn",
                                "-B",
                                "-ntp",
                                "-Dmaven.repo.local=" + System.getProperty("maven.repo.local"),
                                "-Djvm=" + home.resolve("bin/java"),
                                "test")
                        .directory(project.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        if (option != null) {
            maven.command().add(option);
        }
        maven.environment()
                .putAll(
                        Map.of(
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "JAVA_TOOL_OPTIONS",
                                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
        maven.environment()
                .keySet()
                .removeAll(List.of("MAVEN_OPTS", "MAVEN_PROJECTBASEDIR", "MAVEN_CMD_LINE_ARGS"));
        var process = maven.start();
        try {
            if (!process.waitFor(10, TimeUnit.MINUTES)) {
                throw new AssertionError("Maven did not end: " + Files.readString(output));
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}
