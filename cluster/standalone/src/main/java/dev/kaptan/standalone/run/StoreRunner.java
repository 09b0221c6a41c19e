package dev.kaptan.standalone.run;

import dev.kaptan.standalone.config.ClusterFlags;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.run.status.StartupReport;

import java.io.IOException;
import java.net.URI;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs only the store of a stopped cluster, without any service that writes to it. */
public final class StoreRunner {
    public static final Set<ClusterSetting> SETTINGS =
            Set.of(
                    ClusterSetting.PORT,
                    ClusterSetting.STATE_PORT,
                    ClusterSetting.MEMORY,
                    ClusterSetting.LOGGING_FORMAT);

    private StoreRunner() {}

    /** Blocks until the process is signalled to stop. */
    public static void run(ClusterFlags flags) throws IOException, InterruptedException {
        var dataDirectory = flags.directory();
        new ExistingClusterCheck(new DataDirectoryLayout(dataDirectory)).requireKeysAndMetadata();
        var config = flags.only(SETTINGS).resolve();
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
                    new StartupReport()
                            .add(
                                    "Only the store is running, at "
                                            + store.uris().stream()
                                                    .map(URI::toString)
                                                    .collect(Collectors.joining(","))
                                            + "\n")
                            .announce(dataDirectory, store, false);
                });
    }
}
