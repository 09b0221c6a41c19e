package dev.kaptan.cli.command;

import dev.kaptan.cli.command.troubleshoot.StatusCommand;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.platform.ExternalPrograms;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.run.ClusterProcess;
import dev.kaptan.standalone.run.LeftoverServiceRulesCleaner;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.install.Installation;
import dev.kaptan.standalone.supervisor.install.StartupCache;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Loads the classes that a {@link StartupCache} should have, by running a typical workload. It
 * never connects to a container engine.
 */
@Command(name = "train", hidden = true)
public final class AotTrainingCommand implements Callable<Integer> {

    /**
     * The Service CIDR of the training cluster. It is reserved for benchmarking (RFC 2544), so it
     * does not conflict with other clusters.
     */
    private static final ServiceNetwork SERVICES =
            ServiceNetwork.from(IpAddress.parseIpv4("198.18.0.0"));

    @Option(names = "--training-dir", description = "Directory for temporary files")
    private Path parent = Path.of(System.getProperty("java.io.tmpdir"));

    @Parameters(arity = "0..1")
    private StartupCache cache = StartupCache.CLUSTER;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var directory = Files.createTempDirectory(parent, "kaptan");
        try {
            return switch (cache) {
                case COMMANDS -> runCommands(directory);
                case CLUSTER -> runCluster(directory);
                case REHEARSAL -> rehearse(directory);
            };
        } finally {
            FileTrees.delete(directory);
        }
    }

    private static int runCommands(Path directory) throws IOException, InterruptedException {
        ClusterMetadata.update(directory, metadata -> metadata.withNodeName("training"));
        var parser = KaptanCommand.parser();
        parser.parseArgs("status", "--data-dir", directory.toString());
        new StatusCommand().print(new ClusterHandle(Installation.current(), directory));
        Platform.current().createPrivateFiles().close(); // calls the C library
        return parser.execute("up", "--help") | parser.execute("version");
    }

    /** Uses Helm or else kubectl, because a user of {@code rehearse} needs only one of them. */
    private static int rehearse(Path chart) throws IOException {
        var templates = Files.createDirectory(chart.resolve("templates"));
        DurableFiles.write(
                chart.resolve("Chart.yaml"), "{apiVersion: v2, name: app, version: 1.0.0}");
        DurableFiles.write(templates.resolve("app.yaml"), TrainingWorkload.application(1));
        var version = (ExternalPrograms.isInstalled("helm") ? chart : templates).toString();
        return KaptanCommand.parser().execute("rehearse", version, version);
    }

    /** Every start loads all cached classes, so it avoids what few clusters need, such as gRPC. */
    private int runCluster(Path directory) throws IOException, InterruptedException {
        Platform.current().startLoopback();
        var engine = new NodeEngine.Docker("unix://" + directory + "/no-engine");
        try {
            var options =
                    new ClusterOptions(
                            directory,
                            ClusterOptions.DEFAULT_PORT,
                            ClusterOptions.DEFAULT_STATE_PORT,
                            1,
                            1,
                            engine,
                            SERVICES,
                            null);
            var onFreePorts =
                    ListenPortChecker.withRandomFreePorts(options, ThreadLocalRandom.current());
            var process = new ClusterProcess(onFreePorts);
            process.run((pki, readiness) -> {
                try (var client = ApiClientFactory.client(pki.kubeconfig("kubeconfig"))) {
                    new TrainingWorkload(client, false).run();
                }
                process.stop();
            });
            return 0;
        } finally {
            new LeftoverServiceRulesCleaner(directory, SERVICES.ranges()).remove(engine);
        }
    }
}
