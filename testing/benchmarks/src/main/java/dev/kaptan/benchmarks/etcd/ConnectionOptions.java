package dev.kaptan.benchmarks.etcd;

import picocli.CommandLine.Option;

/** The options for gRPC connections to a store. */
final class ConnectionOptions {
    @Option(names = "--channels")
    int channels = 4;

    @Option(names = "--ca")
    String ca = "";

    @Option(names = "--cert")
    String certificate = "";

    @Option(names = "--key")
    String key = "";
}
