package dev.kaptan.benchmarks;

/** A benchmark, which is a picocli subcommand of {@link Main}. */
public interface Benchmark {
    /**
     * Runs the benchmark, prints progress to standard error and cleans up everything it created.
     */
    BenchmarkReport run() throws Exception;
}
