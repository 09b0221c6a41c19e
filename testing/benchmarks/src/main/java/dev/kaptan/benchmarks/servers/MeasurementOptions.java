package dev.kaptan.benchmarks.servers;

import picocli.CommandLine.Option;

/** The command-line options that size the comparison of two API servers. */
final class MeasurementOptions {
    @Option(names = "--warm-up", description = "Unmeasured rounds")
    int warmUp = 4;

    @Option(names = "--rounds")
    int rounds = 3;

    @Option(names = "--requests")
    int requests = 4000;

    @Option(names = "--clients")
    int clients = 16;

    @Option(names = "--watchers")
    int watchers = 100;

    @Option(names = "--objects")
    int objects = 100_000;
}
