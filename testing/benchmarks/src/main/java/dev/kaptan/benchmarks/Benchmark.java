package dev.kaptan.benchmarks;

/** A benchmark that can be run from the command line. */
public interface Benchmark {

    /** Returns the benchmark's name on the command line. */
    String name();

    /** Returns one line for the usage text: what it measures, and its arguments with defaults. */
    String summary();

    /**
     * Runs the benchmark, prints progress to standard error and cleans up everything it created.
     */
    BenchmarkReport run(BenchmarkArguments arguments) throws Exception;
}
