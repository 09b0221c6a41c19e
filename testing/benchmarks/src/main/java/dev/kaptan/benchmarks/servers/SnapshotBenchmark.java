package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.GrowthTable.seconds;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.GrowthTable.Results;
import dev.kaptan.benchmarks.servers.TargetTable.Target;
import dev.kaptan.runtime.builtin.BuiltInImage;

import io.fabric8.kubernetes.client.KubernetesClientException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;

/**
 * Saves and loads a volume of small files that do not change. Its Pod prints the time fifty times a
 * second, and its longest gap is the pause. The plain tools' times include a sync, as Kaptan's do.
 */
@Command(
        name = "snapshot",
        description = "snapshot save and load, and backup, beside cp -a and tar (root)")
public final class SnapshotBenchmark implements Benchmark {

    private static final String CLAIM =
            """
            {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},
             "spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"10Gi"}}}}
            """;
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"clock"},"spec":{
             "terminationGracePeriodSeconds":0,
             "volumes":[{"name":"busybox","hostPath":{"path":"%s"}},
              {"name":"data","persistentVolumeClaim":{"claimName":"data"}}],
             "containers":[{"name":"c","image":"%s","command":["/busybox","sh","-c",
               "while read now idle </proc/uptime; do echo $now; /busybox usleep 20000; done"],
              "volumeMounts":[{"name":"busybox","mountPath":"/busybox"},{"name":"data","mountPath":"/data"}]}]}}
            """;
    private static final int FILES_PER_DIRECTORY = 500;

    /** Kaptan takes younger files for changed. */
    private static final Duration AGE = Duration.ofSeconds(2);

    private record Saved(double seconds, double pause) {}

    private record Result(double cp, double tar, Saved snapshot, Saved backup, double load) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(names = "--files", description = "The smaller of two sizes")
    private int files = 10_000;

    @Option(names = "--busybox", paramLabel = "FILE", description = "A statically linked BusyBox")
    private Path busybox = Path.of("/bin/busybox");

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        options.selection.omitKubernetes();
        try (var planes = new ControlPlanes(options, "embedded", UpstreamNode.isolated(), null)) {
            var results = Results.of(planes, files, this::measure);
            var times = GrowthTable.beside("cp -a, or tar for backup", planes.sides());
            addTime(times, "snapshot save", results, each -> each.snapshot().seconds(), Result::cp);
            addTime(times, "snapshot load", results, Result::load, Result::cp);
            addTime(times, "backup", results, each -> each.backup().seconds(), Result::tar);
            var pauses = new GrowthTable(planes.sides());
            var target = Target.atMost(0.1);
            pauses.add(
                    "Pause in snapshot save",
                    "files",
                    results,
                    each -> each.snapshot().pause(),
                    target);
            pauses.add("Pause in backup", "files", results, each -> each.backup().pause(), target);
            times.report().addTable(pauses.report());
            return times.report();
        }
    }

    private static void addTime(
            GrowthTable table,
            String what,
            Results<Result> results,
            Function<Result, Double> own,
            Function<Result, Double> tool) {
        table.add(what, "files", results.beside(own, tool), each -> each, Target.NONE);
    }

    private Result measure(RunningCluster cluster, int count)
            throws IOException, InterruptedException {
        var kaptan = ((KaptanServer) cluster.server()).launcher();
        var volume = startPod(cluster);
        for (int i = 0; i < count; i++) {
            var directory = Files.createDirectories(volume.resolve("d" + i / FILES_PER_DIRECTORY));
            Files.writeString(directory.resolve("f" + i), "%05d".formatted(i).repeat(50));
        }
        LocalCommandRunner.run("sync", "-f", volume.toString());
        Thread.sleep(AGE);
        // ext4 is slow to create files where it has just deleted many, so they all stay.
        var copies = Files.createTempDirectory(kaptan.data().resolveSibling(""), "copies");
        double cp = plainTool("cp -a \"$0\" \"$1\"/copy", volume, copies);
        double tar = plainTool("tar -C \"$0\" -cf \"$1\"/copy.tar .", volume, copies);
        var snapshot = save(cluster, () -> kaptan.run("snapshot", "save", "first"));
        double load = seconds(() -> kaptan.run("snapshot", "load", "first"));
        awaitClock(cluster, uptime());
        Thread.sleep(AGE);
        var backup = save(cluster, () -> kaptan.run("backup", copies.resolve("backup").toString()));
        try (var loaded = Files.find(volume, 2, (_, file) -> file.isRegularFile())) {
            if (loaded.count() != count) {
                throw new IllegalStateException("the loaded volume lacks files");
            }
        }
        return new Result(cp, tar, snapshot, backup, load);
    }

    /** Returns the directory of its volume. */
    private Path startPod(RunningCluster cluster) throws IOException, InterruptedException {
        cluster.endpoint().await("/api/v1/namespaces/default/serviceaccounts/default");
        cluster.post("/api/v1/namespaces/default/persistentvolumeclaims", CLAIM);
        cluster.post(RunningCluster.PODS, POD.formatted(busybox, BuiltInImage.HELLO.reference()));
        awaitClock(cluster, 0);
        var volume = cluster.client().persistentVolumes().list().getItems().getFirst().getSpec();
        return Path.of(
                volume.getLocal() == null
                        ? volume.getHostPath().getPath()
                        : volume.getLocal().getPath());
    }

    private static double plainTool(String script, Path volume, Path copies)
            throws IOException, InterruptedException {
        return seconds(() ->
                LocalCommandRunner.run(
                        "sh",
                        "-ec",
                        script + "; sync -f \"$1\"",
                        volume.toString(),
                        copies.toString()));
    }

    private static Saved save(RunningCluster cluster, GrowthTable.Timed command)
            throws IOException, InterruptedException {
        double begin = uptime();
        double seconds = seconds(command);
        var ticks = awaitClock(cluster, uptime());
        double pause = 0;
        for (int i = 1; i < ticks.length; i++) {
            pause = ticks[i] > begin ? Math.max(pause, ticks[i] - ticks[i - 1]) : 0;
        }
        return new Saved(seconds, pause);
    }

    /** Returns the times that the Pod has printed, once it has printed a later one than this. */
    private static double[] awaitClock(RunningCluster cluster, double after)
            throws InterruptedException {
        RunningCluster.await(
                "the Pod's clock",
                Duration.ofMillis(200),
                () -> Arrays.stream(ticks(cluster)).anyMatch(tick -> tick > after));
        return ticks(cluster);
    }

    private static double[] ticks(RunningCluster cluster) {
        try {
            var log = cluster.client().raw(RunningCluster.PODS + "/clock/log");
            return Objects.requireNonNullElse(log, "")
                    .lines()
                    .mapToDouble(Double::parseDouble)
                    .toArray();
        } catch (KubernetesClientException notRunning) {
            return new double[0];
        }
    }

    private static double uptime() throws IOException {
        return Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0]);
    }
}
