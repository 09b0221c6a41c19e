package dev.kaptan.benchmarks.kubernetes;

import picocli.CommandLine.Option;

/** Selects the cluster that a benchmark measures. */
final class KubeconfigOption {
    @Option(names = "--kubeconfig", paramLabel = "FILE")
    private String file = System.getenv().getOrDefault("KUBECONFIG", "");

    RawApiClient connect() {
        return RawApiClient.open(file);
    }
}
