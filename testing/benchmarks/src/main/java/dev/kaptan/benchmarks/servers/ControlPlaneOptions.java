package dev.kaptan.benchmarks.servers;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Says where upstream's programs are. The defaults are those of tools/install-test-tools. */
final class ControlPlaneOptions {

    @Option(
            names = "--kubernetes",
            paramLabel = "DIR",
            description = "Holds kube-apiserver, kube-controller-manager and kube-scheduler")
    Path kubernetes = installed("KAPTAN_KUBERNETES", "kubernetes").resolve("bin");

    @Option(names = "--etcd", paramLabel = "FILE", description = "An etcd binary")
    Path etcd = installed("KAPTAN_ETCD_BIN", "etcd-3.5").resolve("etcd");

    @Option(names = "--port", description = "The first of 600 ports to use")
    int port = 16443;

    @Option(names = "--rounds")
    int rounds = 1;

    @Mixin final SideOptions selection = new SideOptions();

    private static Path installed(String variable, String name) {
        return Path.of(
                System.getenv().getOrDefault(variable, "/usr/local/lib/kaptan-test/" + name));
    }

    void requirePrograms() {
        var missing =
                Stream.concat(
                                Stream.of(etcd),
                                Stream.of(
                                                "kube-apiserver",
                                                "kube-controller-manager",
                                                "kube-scheduler")
                                        .map(kubernetes::resolve))
                        .filter(program -> !Files.isExecutable(program))
                        .toList();
        if (!missing.isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot run "
                            + missing
                            + ": set --kubernetes and --etcd, or run tools/install-test-tools");
        }
    }
}
