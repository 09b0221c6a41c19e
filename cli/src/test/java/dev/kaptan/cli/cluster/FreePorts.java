package dev.kaptan.cli.cluster;

import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.ListenPorts;
import dev.kaptan.cli.config.ServiceNetwork;
import dev.kaptan.cli.engine.NodeEngine;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports at which a test may start a cluster: those it derives from these are free as well.
 *
 * @param api for {@code --port}
 * @param state for {@code --state-port}
 */
public record FreePorts(int api, int state) {

    private static final int MOST_STATE_MEMBERS = 5;

    public static FreePorts find(int nodes) {
        var options =
                new ClusterOptions(
                        Path.of("unused"),
                        ClusterOptions.DEFAULT_PORT,
                        ClusterOptions.DEFAULT_STATE_PORT,
                        MOST_STATE_MEMBERS,
                        nodes,
                        new NodeEngine.Docker("unused"),
                        ServiceNetwork.USUAL,
                        null);
        var spare = ListenPorts.onSparePorts(options, ThreadLocalRandom.current());
        return new FreePorts(spare.port(), spare.statePort());
    }
}
