package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares {@code kaptan up --from} with starting upstream's servers and creating the objects. */
@Command(
        name = "clone",
        description =
                "kaptan up --from, and etcd with kube-apiserver and the same objects, in turn")
public final class CloneBenchmark implements Benchmark {
    private static final int PORT = 17443;
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String CRD =
            """
            {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
             "metadata": {"name": "kind%1$ds.example.com"},
             "spec": {"group": "example.com", "scope": "Namespaced", "names": {"plural": "kind%1$ds", "kind": "Kind%1$d"},
              "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object",
               "properties": {"spec": {"type": "object", "properties": {"size": {"type": "integer"}}}}}}}]}}
            """;
    private static final String OBJECT =
            """
            {"apiVersion": "example.com/v1", "kind": "Kind%d", "metadata": {"name": "object-%d"}, "spec": {"size": 1}}
            """;

    @Mixin private final SideOptions selection = new SideOptions();

    @Option(names = "--crds")
    private int crds = 50;

    @Option(names = "--objects")
    private int objects = 2000;

    @Option(names = "--rounds", description = "After one that warms up this JVM")
    private int rounds = 5;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var sides = selection.sides();
        var work = Files.createTempDirectory("kaptan-benchmark");
        var original =
                new KaptanLauncher(selection.issuer(), work.resolve("original"), 16443, 12379);
        try {
            var file = work.resolve("prepared.kaptan");
            create(new KaptanServer(original).start());
            original.run("snapshot", "export", file.toString(), "--no-passphrase");
            original.run("down");
            var programs = new ControlPlaneOptions();
            var upstream =
                    new UpstreamServer(
                            programs.kubernetes.resolve("kube-apiserver"),
                            programs.etcd,
                            original.data(),
                            work.resolve("run"),
                            PORT);
            var seconds =
                    AlternatingRounds.of(
                            "clone",
                            sides.size(),
                            1,
                            rounds,
                            (server, _) ->
                                    sides.get(server) == Side.KUBERNETES
                                            ? prepare(upstream)
                                            : startClone(
                                                    new KaptanLauncher(
                                                            selection.command(sides.get(server)),
                                                            work.resolve("clone"),
                                                            16443,
                                                            12379),
                                                    file));
            var table = new TargetTable(sides);
            table.add(
                    "Until all objects are served, s",
                    seconds,
                    each -> each,
                    2,
                    TargetTable.Target.NONE,
                    TargetTable.Target.atMost(0.1));
            return table.report();
        } finally {
            original.run("reset");
            DirectoryDeleter.delete(work);
        }
    }

    private double prepare(UpstreamServer server) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try {
            create(server.start());
            return (System.nanoTime() - start) / 1e9;
        } finally {
            server.reset();
        }
    }

    private double startClone(KaptanLauncher clone, Path file)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        try {
            clone.run("up", "--from=" + file);
            var endpoint = ApiServerEndpoint.of(clone.port(), clone.data().resolve("kubeconfig"));
            try (var connection = endpoint.connect()) {
                for (int i = Math.max(0, objects - crds); i < objects; i++) {
                    connection.get(collection(i % crds) + "/object-" + i);
                }
            }
            return (System.nanoTime() - start) / 1e9;
        } finally {
            clone.run("reset");
        }
    }

    /** Sends one request at a time, as kubectl does, but without its discovery and its reads. */
    private void create(ApiServerEndpoint endpoint) throws IOException, InterruptedException {
        try (var connection = endpoint.connect()) {
            for (int i = 0; i < crds; i++) {
                connection.post(CRDS, CRD.formatted(i));
            }
            for (int i = 0; i < crds; i++) {
                endpoint.await(collection(i));
            }
            for (int i = 0; i < objects; i++) {
                connection.post(collection(i % crds), OBJECT.formatted(i % crds, i));
            }
        }
    }

    private static String collection(int kind) {
        return "/apis/example.com/v1/namespaces/default/kind%ds".formatted(kind);
    }
}
