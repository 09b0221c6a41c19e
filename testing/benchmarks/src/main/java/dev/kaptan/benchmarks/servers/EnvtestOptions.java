package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Selects the programs that envtest runs. The defaults are those of tools/install-test-tools. */
final class EnvtestOptions {

    @Option(names = "--apiserver", paramLabel = "FILE")
    private Path apiServer = new ControlPlaneOptions().kubernetes.resolve("kube-apiserver");

    @Option(names = "--etcd", paramLabel = "FILE")
    private Path etcd = new ControlPlaneOptions().etcd;

    @Option(names = "--kubernetes-version", description = "That of --apiserver")
    private String version = "1.34";

    @Mixin final SideOptions selection = new SideOptions();

    /** Writes a folder for {@code KUBEBUILDER_ASSETS} for each side, below the directory. */
    List<Path> writeAssets(Path directory) throws IOException, InterruptedException {
        var folders = new ArrayList<Path>();
        for (var side : selection.sides()) {
            var root = Files.createDirectory(directory.resolve(side.name()));
            folders.add(side == Side.KUBERNETES ? linkUpstream(root) : writeKaptan(side, root));
        }
        return folders;
    }

    private Path linkUpstream(Path folder) throws IOException {
        Files.createSymbolicLink(folder.resolve("kube-apiserver"), apiServer.toRealPath());
        Files.createSymbolicLink(folder.resolve("etcd"), etcd.toRealPath());
        return folder;
    }

    private Path writeKaptan(Side side, Path root) throws IOException, InterruptedException {
        var kaptan = selection.command(side).toString();

        var output =
                LocalCommandRunner.run(
                        kaptan,
                        "envtest",
                        "--kubernetes-version=" + version,
                        "--directory=" + root);
        return Path.of(output.lines().toList().getLast());
    }
}
