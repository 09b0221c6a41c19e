package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.GrowthTable.seconds;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.GrowthTable.Results;
import dev.kaptan.benchmarks.servers.TargetTable.Target;
import dev.kaptan.runtime.embedded.EmbeddedEngine;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Loads an archive of {@code docker save} into the embedded engine, and then a rebuilt image from a
 * Docker engine of its own. Compose and a cluster in a container copy a Pod's image in that way.
 */
@Command(
        name = "image-load",
        description = "image load beside ctr images import, and of a rebuilt image (root)")
public final class ImageLoadBenchmark implements Benchmark {

    private static final int FILE_BYTES = 100_000;
    private static final String REBUILD =
            """
            cd "$0"; echo "$2" >version; printf 'FROM %s\\nCOPY version /\\n' "$1" >Dockerfile
            DOCKER_BUILDKIT=0 docker build --quiet --tag "$2" .
            """;

    private record Result(double ctr, double archive, double rebuilt) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(names = "--megabytes", description = "The smaller of two sizes")
    private int megabytes = 100;

    @Option(names = "--containerd-store", description = "Use Docker's containerd image store")
    private boolean containerdStore;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        options.selection.omitKubernetes();
        try (var planes = new ControlPlanes(options, "embedded", UpstreamNode.isolated(), null)) {
            var dockerd = startDocker(planes.directory());
            Results<Result> results;
            try {
                results = Results.of(planes, megabytes, ImageLoadBenchmark::measure);
            } finally {
                dockerd.destroy();
                dockerd.waitFor();
            }
            var archives = GrowthTable.beside("ctr images import", planes.sides());
            archives.add(
                    "image load of an archive",
                    "MB",
                    results.beside(Result::archive, Result::ctr),
                    each -> each,
                    Target.NONE);
            var rebuilt = new GrowthTable(planes.sides());
            rebuilt.add(
                    "image load with one new layer",
                    "MB",
                    results,
                    Result::rebuilt,
                    Target.atMost(0.1));
            archives.report().addTable(rebuilt.report());
            return archives.report();
        }
    }

    /** It has the usual socket, in the private {@code /run} of {@code isolate}. */
    private Process startDocker(Path directory) throws IOException, InterruptedException {
        var settings =
                Files.writeString(
                        directory.resolve("daemon.json"),
                        """
                        {"bridge":"none","iptables":false,"ip6tables":false,"features":{"containerd-snapshotter":%s}}
                        """
                                .formatted(containerdStore));
        var dockerd =
                new ProcessBuilder(
                                "dockerd",
                                "--config-file=" + settings,
                                "--data-root=" + directory.resolve("docker"))
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.DISCARD)
                        .start();
        RunningCluster.await(
                "dockerd", () -> !dockerd.isAlive() || Files.exists(Path.of("/run/docker.sock")));
        return dockerd;
    }

    private static Result measure(RunningCluster cluster, int megabytes)
            throws IOException, InterruptedException {
        var kaptan = ((KaptanServer) cluster.server()).launcher();
        var work = Files.createTempDirectory(kaptan.data().resolveSibling(""), "images");
        var name = "app-" + UUID.randomUUID();
        var other = createImage(work, name + ":other", megabytes);
        var base = createImage(work, name + ":base", megabytes);
        LocalCommandRunner.run("sync", "-f", work.toString());
        var ctrImport =
                EmbeddedEngine.ctrCommand(
                        kaptan.data().resolve("engine"), "images", "import", other.toString());
        double ctr = seconds(() -> LocalCommandRunner.run(ctrImport));
        double archive = load(kaptan, base.toString());
        // The first copy from Docker has all layers, in the form in which Docker keeps them.
        load(kaptan, rebuild(work, name + ":base", name + ":1"));
        double rebuilt = load(kaptan, rebuild(work, name + ":base", name + ":2"));
        DirectoryDeleter.delete(work);
        return new Result(ctr, archive, rebuilt);
    }

    private static double load(KaptanLauncher kaptan, String source)
            throws IOException, InterruptedException {
        LocalCommandRunner.run("sync", "-f", kaptan.data().toString());
        return seconds(() -> kaptan.run("image", "load", source));
    }

    private static String rebuild(Path work, String base, String name)
            throws IOException, InterruptedException {
        var context = Files.createDirectories(work.resolve("context"));
        LocalCommandRunner.run("sh", "-ec", REBUILD, context.toString(), base, name);
        return name;
    }

    /** Gives Docker an image of one layer of random files, and returns its archive. */
    private static Path createImage(Path work, String name, int megabytes)
            throws IOException, InterruptedException {
        var layer = work.resolve("layer.tar");
        var content = new byte[FILE_BYTES];
        var random = new SplittableRandom();
        try (var tar =
                new TarArchiveOutputStream(
                        new BufferedOutputStream(Files.newOutputStream(layer), 1 << 20))) {
            for (long i = 0; i < megabytes * 1_000_000L / FILE_BYTES; i++) {
                var entry = new TarArchiveEntry("file-" + i);
                entry.setSize(FILE_BYTES);
                random.nextBytes(content);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        var archive = Files.createTempFile(work, "image", ".tar");
        LocalCommandRunner.run("docker", "import", layer.toString(), name);
        LocalCommandRunner.run("docker", "save", "--output=" + archive, name);
        return archive;
    }
}
