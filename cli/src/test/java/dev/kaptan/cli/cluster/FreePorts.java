package dev.kaptan.cli.cluster;

import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ListenPortChecker;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.engine.NodeEngine;

import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Free ports on which a test can start a cluster; the ports derived from them are also free.
 *
 * @param api the value for {@code --port}
 * @param state the value for {@code --state-port}
 */
public record FreePorts(int api, int state) {

    private static final int MAX_STATE_MEMBERS = 5;

    public static FreePorts find(int nodes) {
        var options =
                new ClusterOptions(
                        Path.of("unused"),
                        ClusterOptions.DEFAULT_PORT,
                        ClusterOptions.DEFAULT_STATE_PORT,
                        MAX_STATE_MEMBERS,
                        Math.min(nodes, SnapshotManifest.MAX_AGENTS),
                        new NodeEngine.Docker("unused"),
                        ServiceNetwork.DEFAULT,
                        null);
        var spare = ListenPortChecker.withRandomFreePorts(options, ThreadLocalRandom.current());
        return new FreePorts(spare.port(), spare.statePort());
    }

    /** Returns the options of a cluster on free ports, with one store member. */
    static ClusterOptions options(Path directory, int nodes, NodeEngine engine) {
        var ports = find(nodes);
        return new ClusterOptions(
                directory,
                ports.api(),
                ports.state(),
                1,
                nodes,
                engine,
                ServiceNetwork.DEFAULT,
                null);
    }
}
