package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testing.OlderJavaHomes;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

import javax.tools.ToolProvider;

/** Runs the first example of docs/tutorials/junit.md, verbatim, on older JVMs that projects use. */
@Tag("nightly")
class OlderJavaTest {

    private static final Path GUIDE = Path.of("../../docs/tutorials/junit.md");

    /** Runs test classes as build tools do, exiting the JVM regardless of leftover threads. */
    private static final String RUN =
            """
            package com.example;

            import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

            import java.io.PrintWriter;
            import java.util.stream.Stream;
            import org.junit.platform.engine.discovery.DiscoverySelectors;
            import org.junit.platform.launcher.core.LauncherFactory;
            import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

            class Run {
                public static void main(String... classes) {
                    var listener = new SummaryGeneratingListener();
                    var tests = Stream.of(classes).map(DiscoverySelectors::selectClass).toList();
                    LauncherFactory.create().execute(request().selectors(tests).build(), listener);
                    var out = new PrintWriter(System.out);
                    listener.getSummary().printTo(out);
                    listener.getSummary().printFailuresTo(out);
                    out.flush();
                    System.exit(0);
                }
            }
            """;

    @TempDir private Path project;

    @BeforeEach
    void writeTheProject() throws IOException {
        Files.writeString(project.resolve("web.yaml"), example("yaml", "kind: Deployment"));
        Files.writeString(project.resolve("WebTest.java"), example("java", "class WebTest"));
        Files.writeString(project.resolve("Run.java"), RUN);
    }

    private static String example(String language, String within) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(GUIDE))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(within))
                .findFirst()
                .orElseThrow();
    }

    /**
     * On Java 21, a virtual thread that blocks inside {@code synchronized} pins its carrier thread.
     */
    @Test
    void aDeploymentAndOperatorsWorkOnJava21WithTwoProcessors() throws Exception {
        compileFor("21");
        String examples = "dev.kaptan.junit.example.";
        assertThat(
                        run(
                                "21",
                                "com.example.WebTest",
                                examples + "GreetingOperatorTest",
                                examples + "GreetingReconcilerTest",
                                "dev.kaptan.junit.SimulatedPodsTest",
                                "dev.kaptan.junit.FaultsTest"))
                .contains("54 tests successful", "0 tests failed");
    }

    @Test
    void java17GetsAMessageWithTheRequiredVersion() throws Exception {
        compileFor("17");
        assertThat(run("17", "com.example.WebTest"))
                .contains("kaptan-junit needs Java 21 or newer; these tests run on Java 17");
    }

    private void compileFor(String release) {
        int code =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "--release=" + release,
                                "-proc:none",
                                "-classpath",
                                System.getProperty("java.class.path"),
                                "-d",
                                project.toString(),
                                project.resolve("WebTest.java").toString(),
                                project.resolve("Run.java").toString());
        assertThat(code).as("the compiler's exit code").isZero();
    }

    /** Returns the output of the tests. */
    private String run(String version, String... tests) throws Exception {
        Path java = OlderJavaHomes.of(version).resolve("bin/java");
        assumeThat(java).as("Java " + version + " is installed").isExecutable();
        var command =
                new ArrayList<>(
                        List.of(
                                java.toString(),
                                "-XX:ActiveProcessorCount=2",
                                "-classpath",
                                project
                                        + File.pathSeparator
                                        + System.getProperty("java.class.path"),
                                "com.example.Run"));
        command.addAll(List.of(tests));
        File output = project.resolve("output").toFile();
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output)
                        .start();
        try {
            boolean ended = process.waitFor(5, TimeUnit.MINUTES);
            assertThat(ended).as("ends: %s", Files.readString(output.toPath())).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output.toPath());
    }
}
