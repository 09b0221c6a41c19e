package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import javax.tools.ToolProvider;

/** Runs many test classes in parallel in one JVM, each with its own cluster. */
@Tag("nightly")
class ManyClassesTest {
    private static final int CLASSES = Integer.getInteger("kaptan.junit.classes", 200);
    private static final int PARALLELISM = Integer.getInteger("kaptan.junit.at-once", 16);

    private static final String PARALLEL = "junit.jupiter.execution.parallel.";

    @TempDir private Path directory;

    @Test
    void eachClassSeesItsOwnClusterAndNoneLeaks() throws Exception {
        Kaptan.start().close(); // starts what all clusters of a JVM share
        int threads = Thread.activeCount();
        long files = openFiles();
        var summary = new SummaryGeneratingListener();
        try (var classes = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(generated(classes))
                                    .configurationParameters(parallel())
                                    .build(),
                            summary);
        }
        var failures = new StringWriter();
        summary.getSummary().printFailuresTo(new PrintWriter(failures), 50);
        assertThat(summary.getSummary().getTotalFailureCount()).as(failures.toString()).isZero();
        assertThat(summary.getSummary().getTestsSucceededCount()).isEqualTo(4L * CLASSES);
        awaitCollection();
        // Pools may keep a few threads and sockets, but not one for each class.
        Polling.await("the end of their threads and sockets", Duration.ofMinutes(2))
                .until(() ->
                        Thread.activeCount() < threads + CLASSES / 4
                                && openFiles() < files + CLASSES / 4);
    }

    private static long openFiles() {
        return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getOpenFileDescriptorCount();
    }

    private static Map<String, String> parallel() {
        var parallelism = Integer.toString(PARALLELISM);
        return Map.of(
                PARALLEL + "enabled", "true",
                PARALLEL + "mode.classes.default", "concurrent",
                PARALLEL + "config.strategy", "fixed",
                PARALLEL + "config.fixed.parallelism", parallelism,
                PARALLEL + "config.fixed.max-pool-size", parallelism);
    }

    private List<ClassSelector> generated(ClassLoader loader)
            throws IOException, ClassNotFoundException {
        var arguments = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        arguments.addAll(List.of("-classpath", System.getProperty("java.class.path")));
        var selectors = new ArrayList<ClassSelector>();
        for (int number : IntStream.range(0, CLASSES).toArray()) {
            var source = directory.resolve("Neighbour" + number + ".java");
            Files.writeString(
                    source,
                    """
                    public class Neighbour%1$d extends dev.kaptan.junit.IsolatedClusterTestBase {
                        public Neighbour%1$d() { super(%1$d); }
                    }
                    """
                            .formatted(number));
            arguments.add(source.toString());
        }
        int code =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, arguments.toArray(String[]::new));
        assertThat(code).as("the compiler's exit code").isZero();
        for (int number : IntStream.range(0, CLASSES).toArray()) {
            selectors.add(DiscoverySelectors.selectClass(loader.loadClass("Neighbour" + number)));
        }
        return selectors;
    }

    /** Clusters that stay reachable after their class would fill the heap in a long build. */
    private static void awaitCollection() {
        Polling.await("collection of the closed clusters")
                .until(() -> {
                    System.gc();
                    return retainedClusters() == 0;
                });
    }

    private static long retainedClusters() {
        return IsolatedClusterTestBase.CLUSTERS.stream().filter(each -> each.get() != null).count();
    }
}
