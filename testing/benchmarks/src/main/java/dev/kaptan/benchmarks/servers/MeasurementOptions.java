package dev.kaptan.benchmarks.servers;

import picocli.CommandLine.Option;

/** The sizes of the measurements that compare two API servers. */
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
