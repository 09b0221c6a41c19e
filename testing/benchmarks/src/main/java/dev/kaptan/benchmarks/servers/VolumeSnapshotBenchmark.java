package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Measures the pause that a Pod sees while {@code kaptan snapshot save} copies its volume. */
@Command(
        name = "volume-snapshot",
        description =
                "A Pod's pause during a snapshot, beside cp -a of its volume or another build")
public final class VolumeSnapshotBenchmark implements Benchmark {

    private static final String MANIFEST =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: clock}
            spec:
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
              initContainers:
              - name: fill
                image: busybox:1.36
                command: [sh, -c, "for i in $(seq %d); do dd if=/dev/urandom of=/data/$i bs=%d count=1; done"]
                volumeMounts: [{name: data, mountPath: /data}]
              containers:
              - name: clock
                image: busybox:1.36
                command: [sh, -c, "while read now _ </proc/uptime; do echo $now; usleep 10000; done"]
                volumeMounts: [{name: data, mountPath: /data}]
            """;

    @Option(names = "--megabytes")
    private long megabytes = 1000;

    @Option(names = "--files")
    private int files = 1000;

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--objects", description = "The ConfigMaps in the store")
    private int objects;

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description = "Compare with another build, DIR/bin/kaptan")
    private @Nullable Path baseline;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var work = Files.createTempDirectory("kaptan-benchmark");
        var own =
                new KaptanLauncher(KaptanLauncher.LOCAL_SCRIPT, work.resolve("own"), 16443, 12379);
        var other =
                baseline == null
                        ? null
                        : new KaptanLauncher(
                                baseline.resolve("bin/kaptan"),
                                work.resolve("other"),
                                17443,
                                13379);
        var launchers = other == null ? List.of(own) : List.of(own, other);
        try {
            for (var launcher : launchers) {
                start(launcher, work);
            }
            var volume = kubectl(own, "get", "pv", "-o=jsonpath={..local.path}");
            var results =
                    AlternatingRounds.of(
                            "seconds",
                            1,
                            rounds,
                            (side, _) ->
                                    side < launchers.size()
                                            ? pause(launchers.get(side))
                                            : copy(volume, work.resolve("copy")));
            var table = new TargetTable(other == null ? "cp -a" : "Baseline");
            table.add(
                    "Pause, s",
                    results,
                    seconds -> seconds,
                    2,
                    TargetTable.Target.atMost(other == null ? 1 : 1.5));
            return table.report();
        } finally {
            for (var launcher : launchers) {
                launcher.run("reset");
            }
            DirectoryDeleter.delete(work);
        }
    }

    private void start(KaptanLauncher launcher, Path work)
            throws IOException, InterruptedException {
        launcher.run("up");
        var manifest =
                Files.writeString(
                        work.resolve("pod.yaml"),
                        MANIFEST.formatted(files, megabytes * 1_000_000 / files));
        kubectl(launcher, "apply", "-f", manifest.toString());
        if (objects > 0) {
            var server =
                    ApiServerEndpoint.of(launcher.port(), launcher.data().resolve("kubeconfig"));
            try (var clients = new ConnectedClients(server, RequestRates.CLIENTS)) {
                clients.times(
                        objects, (to, n) -> BenchmarkResource.CONFIG_MAPS.create(to, "o" + n));
            }
        }
        kubectl(launcher, "wait", "--for=condition=Ready", "pod/clock", "--timeout=10m");
    }

    /** Returns the longest gap in the Pod's output. */
    private static double pause(KaptanLauncher launcher) throws IOException, InterruptedException {
        LocalCommandRunner.run("sync");
        long begin = System.nanoTime();
        launcher.run("snapshot", "save", "benchmark");
        var since = "--since=" + ((System.nanoTime() - begin) / 1_000_000_000 + 2) + "s";
        var ticks =
                kubectl(launcher, "logs", "clock", "-c", "clock", since)
                        .lines()
                        .mapToDouble(Double::parseDouble)
                        .toArray();
        return IntStream.range(1, ticks.length)
                .mapToDouble(i -> ticks[i] - ticks[i - 1])
                .max()
                .orElseThrow();
    }

    private static double copy(String volume, Path target)
            throws IOException, InterruptedException {
        LocalCommandRunner.run("sync");
        long begin = System.nanoTime();
        LocalCommandRunner.run("cp", "-a", volume, target.toString());
        double seconds = (System.nanoTime() - begin) / 1e9;
        DirectoryDeleter.delete(target);
        return seconds;
    }

    private static String kubectl(KaptanLauncher launcher, String... arguments)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                "kubectl",
                                "--kubeconfig=" + launcher.data().resolve("kubeconfig")));
        command.addAll(List.of(arguments));
        return LocalCommandRunner.run(command);
    }
}
