package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;
import dev.kaptan.testing.TestParts;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tests that Flink, Kafka and Spark go on through the commands that stop or copy a cluster. Each
 * program in {@code testing/applications} adds 1, 2, 3 and so on, and prints only what it has
 * stored.
 */
@Tag("nightly")
@NeedsEngine
class ApplicationsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    /**
     * @param origin chosen at random when the program finds no state
     */
    private record Result(String origin, long count, long sum) {

        static Result parse(String line) {
            var words = line.split(" ", 4);
            return new Result(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]));
        }
    }

    @TempDir private Path scratch;

    @TestFactory
    Stream<DynamicTest> eachGoesOnWithCorrectResults() {
        return TestParts.select(List.of("flink", "kafka", "spark"))
                .map(name -> dynamicTest(name, () -> run(name)));
    }

    private void run(String name) {
        ExternalCommand.of("testing/images/build", name)
                .in(LaunchedCluster.ROOT)
                .run(TIMEOUT)
                .orThrow();
        var export = scratch.resolve(name);
        Result exported;
        try (var cluster = LaunchedCluster.up(2)) {
            cluster.get("apply", "-f", "../testing/applications/%s/manifest.yaml".formatted(name));
            var result = nextResults(cluster, "the start").getLast();

            cluster.plainLauncher("restart").orThrow();
            result = assertGoesOn(cluster, "restart", result);

            cluster.plainLauncher("down").orThrow();
            cluster.plainLauncher("up").orThrow();
            var saved = assertGoesOn(cluster, "down and up", result);

            cluster.plainLauncher("snapshot", "save", "one").orThrow();
            cluster.get("create", "configmap", "later");
            assertGoesOn(cluster, "a save", saved);
            cluster.plainLauncher("snapshot", "load", "one").orThrow();
            assertThat(cluster.get("get", "configmap", "later", "--ignore-not-found")).isEmpty();
            exported = assertGoesOn(cluster, "a load", saved);

            cluster.plainLauncher("snapshot", "export", export.toString(), "--no-passphrase")
                    .orThrow();
        }
        try (var clone = LaunchedCluster.cloneOf(export, 2)) {
            assertGoesOn(clone, "a clone", exported);
        }
    }

    private static Result assertGoesOn(TestCluster cluster, String event, Result before) {
        var results = nextResults(cluster, event);
        assertThat(results)
                .as("after %s, which began with %s", event, before)
                .allMatch(each -> each.origin().equals(before.origin()))
                .allMatch(each -> each.count() >= before.count())
                .allMatch(each -> each.sum() == each.count() * (each.count() + 1) / 2);
        return results.getLast();
    }

    /** Returns the results from now on, once they have grown twice. */
    private static List<Result> nextResults(TestCluster cluster, String event) {
        var since = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        System.out.println(since + " after " + event);
        try {
            return Polling.await("results after " + event, TIMEOUT)
                    .pollInterval(Duration.ofSeconds(3))
                    .until(
                            () ->
                                    logs(cluster, "results", "--since-time=" + since, "--tail=-1")
                                            .lines()
                                            .filter(line -> line.startsWith("result "))
                                            .map(Result::parse)
                                            .toList(),
                            results -> results.stream().map(Result::count).distinct().count() > 2);
        } catch (AssertionError | RuntimeException e) {
            System.out.println(cluster.kubectl("get", "pods,pvc,events", "-o=wide").all());
            System.out.println(logs(cluster, "!none", "--prefix", "--tail=40"));
            throw e;
        }
    }

    private static String logs(TestCluster cluster, String selector, String option, String tail) {
        return cluster.kubectl("logs", "--ignore-errors", "--selector=" + selector, option, tail)
                .output();
    }
}
