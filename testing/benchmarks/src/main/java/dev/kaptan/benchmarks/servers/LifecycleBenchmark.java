package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.TargetTable.Target.atMost;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.ColdStartMeasurements.RestartResult;
import dev.kaptan.benchmarks.servers.ControlPlanes.ControlPlane;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Measures the operations that replace or remove much of a cluster's state. */
@Command(
        name = "lifecycle",
        description = "A restart with many objects, namespace deletion and snapshot load")
public final class LifecycleBenchmark implements Benchmark {

    private static final int OBJECTS_PER_NAMESPACE = 20;
    private static final List<String> KINDS =
            List.of("ConfigMap", "Secret", "ServiceAccount", "Endpoints");
    private static final List<String> PLURALS =
            List.of("configmaps", "secrets", "serviceaccounts", "endpoints");
    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final String SNAPSHOT_ROW = "Snapshot load until controllers work, s";

    enum Row {
        RESTART,
        NAMESPACES,
        SNAPSHOT
    }

    @Option(names = "--rows", split = ",", description = "Any of ${COMPLETION-CANDIDATES}")
    private List<Row> rows = List.of(Row.values());

    @Option(names = "--objects", description = "The ConfigMaps at the restart")
    private int objects = 100_000;

    @Option(names = "--namespaces")
    private int namespaces = 100;

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var table = new TargetTable(options.selection.sides());
        try (var planes = new ControlPlanes(options)) {
            planes.prepare(cluster -> RequestRates.measure(cluster, RequestRates.CLIENTS));
            for (var row : rows) {
                switch (row) {
                    case RESTART -> compareRestarts(planes, table);
                    case NAMESPACES -> compareNamespaceDeletion(planes, table);
                    case SNAPSHOT -> table.report().addTable(snapshotLoads(planes.directory()));
                }
            }
        }
        return table.report();
    }

    private void compareRestarts(ControlPlanes planes, TargetTable table)
            throws IOException, InterruptedException {
        var servers = planes.all().stream().map(ControlPlane::server).toList();
        var restarts =
                new ColdStartMeasurements(servers, options.rounds, RequestRates.CLIENTS, objects)
                        .restarts();
        planes.reset();
        table.add(
                "Restart until %d ConfigMaps are listed, s".formatted(objects),
                restarts,
                RestartResult::seconds,
                1,
                atMost(0.7));
    }

    private void compareNamespaceDeletion(ControlPlanes planes, TargetTable table)
            throws IOException, InterruptedException {
        var seconds = planes.onNewClusters("namespaces", this::secondsUntilDeleted);
        table.add(
                "Deleting %d namespaces of %d objects, s"
                        .formatted(namespaces, OBJECTS_PER_NAMESPACE),
                seconds,
                each -> each,
                1,
                atMost(0.2));
    }

    private double secondsUntilDeleted(RunningCluster cluster)
            throws IOException, InterruptedException {
        for (int i = 0; i < namespaces; i++) {
            cluster.createNamespace("n" + i);
        }
        try (var clients = new ConnectedClients(cluster.endpoint(), RequestRates.CLIENTS)) {
            clients.times(namespaces * OBJECTS_PER_NAMESPACE, LifecycleBenchmark::createObject);
            long begin = System.nanoTime();
            clients.times(namespaces, (to, n) -> to.delete(NAMESPACES + "/n" + n));
            RunningCluster.await(
                    "the deletion",
                    Duration.ofMillis(100),
                    () -> cluster.isEmpty(NAMESPACES + "?labelSelector=benchmark"));
            return RunningCluster.secondsSince(begin);
        }
    }

    private static void createObject(RawHttpConnection connection, int number) throws IOException {
        int kind = number % KINDS.size();
        connection.post(
                "%s/n%d/%s"
                        .formatted(NAMESPACES, number / OBJECTS_PER_NAMESPACE, PLURALS.get(kind)),
                """
                {"apiVersion":"v1","kind":"%s","metadata":{"name":"o%d"}}
                """
                        .formatted(KINDS.get(kind), number));
    }

    private BenchmarkReport snapshotLoads(Path directory) throws IOException, InterruptedException {
        if (!options.selection.sides().contains(Side.BASELINE)) {
            var seconds = new double[options.rounds];
            for (int i = 0; i < seconds.length; i++) {
                seconds[i] = secondsToLoad(KaptanLauncher.LOCAL_SCRIPT, directory);
            }
            return BenchmarkReport.of("Measurement", "Kaptan")
                    .row(SNAPSHOT_ROW, MeasurementSample.of(seconds).summary(2));
        }
        var scripts =
                List.of(KaptanLauncher.LOCAL_SCRIPT, options.selection.command(Side.BASELINE));
        var seconds =
                AlternatingRounds.of(
                        "snapshot",
                        0,
                        options.rounds,
                        (server, _) -> secondsToLoad(scripts.get(server), directory));
        var table = new TargetTable("Baseline");
        table.add(SNAPSHOT_ROW, seconds, each -> each, 2, atMost(0.1));
        return table.report();
    }

    /** The second Deployment can be created again only if the load has removed it. */
    private double secondsToLoad(Path script, Path directory)
            throws IOException, InterruptedException {
        var data = directory.resolve("snapshot-" + System.nanoTime());
        return ControlPlanes.kaptan(script, data, options.port, "simulated")
                .measure(cluster -> {
                    cluster.awaitControllers("saved");
                    snapshot(script, "save", data);
                    cluster.awaitControllers("discarded");
                    long begin = System.nanoTime();
                    snapshot(script, "load", data);
                    cluster.awaitControllers("discarded");
                    return RunningCluster.secondsSince(begin);
                });
    }

    private static void snapshot(Path script, String action, Path data)
            throws IOException, InterruptedException {
        LocalCommandRunner.run(
                script.toString(), "snapshot", action, "small", "--data-dir=" + data);
    }
}
