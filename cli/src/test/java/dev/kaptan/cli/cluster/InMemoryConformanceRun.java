package dev.kaptan.cli.cluster;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Conformance tests on a cluster in memory, whose containers move on meanwhile. */
final class InMemoryConformanceRun implements AutoCloseable {

    private static final int AT_A_TIME = 8;

    private final ScheduledExecutorService engine = Executors.newSingleThreadScheduledExecutor();
    private final ConformanceRun run;

    InMemoryConformanceRun(InMemoryCluster cluster, List<String> sentences) {
        cluster.runtime().refusingImage("example.invalid/none:1", "no such host");
        engine.scheduleWithFixedDelay(cluster.runtime()::settle, 0, 100, TimeUnit.MILLISECONDS);
        run = new ConformanceRun(cluster.client(), sentences, AT_A_TIME);
    }

    /** Waits for the end of a test, and fails as it did. */
    void requirePassed(String sentence) throws Throwable {
        run.require(sentence);
    }

    @Override
    public void close() {
        engine.close();
    }
}
