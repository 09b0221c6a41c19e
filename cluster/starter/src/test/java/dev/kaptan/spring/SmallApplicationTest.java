package dev.kaptan.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.OlderJavaHomes;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the starter costs an application whose cluster is in memory, in a JVM of its own. */
@Tag("nightly")
class SmallApplicationTest {

    private static final int MAX_THREADS = 200;
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir private Path directory;

    @EnableAutoConfiguration
    static class Application {

        /** Succeeds if the JVM has few threads soon after the start. */
        public static void main(String[] args) throws InterruptedException {
            try (var context = SpringApplication.run(Application.class, args)) {
                var deadline = Instant.now().plus(Duration.ofSeconds(30));
                do {
                    Thread.sleep(Duration.ofSeconds(3));
                } while (threads() > MAX_THREADS && Instant.now().isBefore(deadline));
                System.out.println("threads: " + threads());
            }
        }

        private static int threads() {
            return Thread.getAllStackTraces().size();
        }
    }

    @Test
    void anIdleClusterHasFewThreadsOnJava21() throws Exception {
        var output = run(OlderJavaHomes.of("21"), CLASS_PATH, "--kaptan.cluster.nodes=1");

        assertThat(output).contains("threads: ");
        assertThat(Integer.parseInt(output.replaceFirst("(?s).*threads: (\\d+).*", "$1")))
                .isLessThanOrEqualTo(MAX_THREADS);
    }

    @ParameterizedTest
    @CsvSource({
        "kaptan-cluster-store, dev.kaptan.store.PersistentStores",
        "kaptan-state-postgresql, dev.kaptan.state.postgres.PostgresEngine"
    })
    void aStoreThatIsExcludedStopsTheStartWithItsName(String artifact, Class<?> type)
            throws Exception {
        var excluded = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        var classPath =
                Stream.of(CLASS_PATH.split(File.pathSeparator))
                        .filter(entry ->
                                !Path.of(entry).toAbsolutePath().normalize().equals(excluded))
                        .collect(Collectors.joining(File.pathSeparator));

        assertThat(
                        run(
                                Path.of(System.getProperty("java.home")),
                                classPath,
                                "--kaptan.cluster.directory=" + directory,
                                "--kaptan.cluster.encrypt=false"))
                .contains(
                        "a cluster that keeps its objects needs dev.kaptan:"
                                + artifact
                                + ": remove its exclusion")
                .doesNotContain("\tat ");
    }

    private String run(Path java, String classPath, String... properties) throws Exception {
        var output = directory.resolve("output");
        var command =
                new ArrayList<>(
                        List.of(
                                java.resolve("bin/java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classPath,
                                Application.class.getName()));
        command.addAll(List.of(properties));
        var process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("ends: %s", Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}
