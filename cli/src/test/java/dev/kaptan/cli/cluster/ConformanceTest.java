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
 * Tests of Kubernetes' conformance list on all services in one JVM, several at a time. {@code
 * -Dkaptan.conformance=PATTERN} runs those whose names have a match, slow ones, too.
 */
@Tag("proof")
class ConformanceTest {

    /** Needs a second node. */
    private static final Set<String> ELSEWHERE =
            Set.of(
                    "[sig-architecture] Conformance Tests should have at least two untainted nodes"
                            + " [Conformance]");

    /** Their mounts stay when the cluster stops while Pods still end: named ones run only. */
    private static final Pattern MOUNTS =
            Pattern.compile(
                    "sig-storage] (ConfigMap|Secrets|Projected|Downward|EmptyDir|Subpath)|volume"
                            + " subpath");

    @TempDir static Path directory;
    private static InMemoryCluster cluster;
    private static InMemoryConformanceRun run;

    @BeforeAll
    static void start() throws Exception {
        cluster = new InMemoryCluster(directory, new ShellScript());
        run = new InMemoryConformanceRun(cluster, sentences());
    }

    @AfterAll
    static void stop() throws Exception {
        run.close();
        cluster.close();
    }

    /** Those that wait for the end of a namespace come before hundreds of others end. */
    static List<String> sentences() {
        String wanted = System.getProperty("kaptan.conformance", "");
        var match = Pattern.compile(wanted);
        var all =
                wanted.isEmpty()
                        ? ConformanceSuite.quickSentences().stream()
                                .filter(each -> !MOUNTS.matcher(each).find())
                                .toList()
                        : ConformanceSuite.sentences().stream()
                                .filter(each -> !ConformanceSuite.containerSentences().contains(each))
                                .toList();
        return all.stream()
                .filter(each -> match.matcher(each).find() && !ELSEWHERE.contains(each))
                .sorted(Comparator.comparing(each -> !each.contains("namespace is deleted")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("sentences")
    void passes(String sentence) throws Throwable {
        run.requirePassed(sentence);
    }
}
