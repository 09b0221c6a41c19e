package dev.kaptan.cli.cluster;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs conformance tests on an in-memory cluster, and advances its simulated containers in the
 * background.
 */
final class InMemoryConformanceRun implements AutoCloseable {

    private static final int PARALLELISM = 8;

    private final ScheduledExecutorService engine = Executors.newSingleThreadScheduledExecutor();
    private final ConformanceRun run;

    InMemoryConformanceRun(InProcessCluster cluster, List<String> testNames) {
        cluster.scripted().runtime().withFailingPull("example.invalid/none:1", "no such host");
        engine.scheduleWithFixedDelay(
                cluster.scripted().runtime()::settle, 0, 100, TimeUnit.MILLISECONDS);
        run = new ConformanceRun(cluster.client(), testNames, PARALLELISM);
    }

    /** Waits for a test to finish and rethrows its failure. */
    void requirePassed(String testName) throws Throwable {
        run.require(testName);
    }

    @Override
    public void close() {
        engine.close();
    }
}
