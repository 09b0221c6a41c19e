package dev.kaptan.cli.command;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.run.ClusterProcess;
import dev.kaptan.standalone.run.ExistingClusterCheck;
import dev.kaptan.standalone.supervisor.SupervisorClient;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Runs only the store of a stopped cluster, without any service that writes to it. */
@Command(name = "run-store", hidden = true, modelTransformer = ConfigFlags.class)
final class RunStoreCommand implements Callable<Integer> {

    static final Set<ClusterSetting> SETTINGS =
            Set.of(
                    ClusterSetting.PORT,
                    ClusterSetting.STATE_PORT,
                    ClusterSetting.MEMORY,
                    ClusterSetting.LOGGING_FORMAT);

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        new ExistingClusterCheck(new DataDirectoryLayout(dataDirectory)).requireKeysAndMetadata();
        var config = ConfigFlags.resolve(spec, dataDirectory, SETTINGS);
        ControlPlaneConfig.requireSingleNode(dataDirectory, "cannot run the store on its own");
        int members = new StoreTopology(dataDirectory).members();
        var options =
                new ClusterOptions(
                        dataDirectory,
                        config.number(ClusterSetting.PORT),
                        config.number(ClusterSetting.STATE_PORT),
                        members,
                        1,
                        new NodeEngine.Docker(""),
                        ServiceCidrAllocator.of(dataDirectory).choose(null),
                        null);
        new ClusterProcess(options)
                .runStore(store -> {
                    new ConfigFile(dataDirectory).write(config);
                    RunClusterCommand.announce(
                            options,
                            store,
                            new SupervisorClient.Ready(
                                    "Only the store is running, at "
                                            + store.uris().stream()
                                                    .map(URI::toString)
                                                    .collect(Collectors.joining(","))
                                            + "\n",
                                    false));
                });
        return 0;
    }
}
