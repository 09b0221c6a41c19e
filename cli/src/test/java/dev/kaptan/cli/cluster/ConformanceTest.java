package dev.kaptan.cli.cluster;

import dev.kaptan.conformance.ConformanceSuite;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Runs Kubernetes conformance tests concurrently against all services in one JVM. {@code
 * -Dkaptan.conformance=PATTERN} runs the tests whose names match, including slow ones.
 */
@Tag("nightly")
class ConformanceTest {

    /** Needs a second node. */
    private static final Set<String> MULTI_NODE_TESTS =
            Set.of(
                    "[sig-architecture] Conformance Tests should have at least two untainted nodes"
                            + " [Conformance]");

    /**
     * These tests run only when selected by name, because their mounts leak if the cluster stops
     * while Pods are terminating.
     */
    private static final Pattern MOUNTS =
            Pattern.compile(
                    "sig-storage] (ConfigMap|Secrets|Projected|Downward|EmptyDir|Subpath)|volume"
                            + " subpath");

    @TempDir static Path directory;
    private static InProcessCluster cluster;
    private static InMemoryConformanceRun run;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.scripted(directory, new ShellScript());
        run = new InMemoryConformanceRun(cluster, testNames());
    }

    @AfterAll
    static void stop() throws Exception {
        run.close();
        cluster.close();
    }

    /**
     * Tests that wait for a namespace deletion run first, before hundreds of other namespaces are
     * terminating.
     */
    static List<String> testNames() {
        String desired = System.getProperty("kaptan.conformance", "");
        var match = Pattern.compile(desired);
        var all =
                desired.isEmpty()
                        ? ConformanceSuite.quickTestNames().stream()
                                .filter(each -> !MOUNTS.matcher(each).find())
                                .toList()
                        : ConformanceSuite.testNames().stream()
                                .filter(each ->
                                        !ConformanceSuite.containerTestNames().contains(each))
                                .toList();
        return all.stream()
                .filter(each -> match.matcher(each).find() && !MULTI_NODE_TESTS.contains(each))
                .sorted(Comparator.comparing(each -> !each.contains("namespace is deleted")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("testNames")
    void passes(String sentence) throws Throwable {
        run.requirePassed(sentence);
    }
}
