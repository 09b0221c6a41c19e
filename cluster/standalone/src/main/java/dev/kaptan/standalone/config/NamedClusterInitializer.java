package dev.kaptan.standalone.config;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Initializes the data directory of a cluster selected with {@code --name}. All named clusters
 * share one parent directory.
 */
public record NamedClusterInitializer(Path dataDirectory) {

    private static final int STEP = 100;
    private static final int MAX_OFFSET = 3000;

    /**
     * Saves the cluster's name. A new cluster is also assigned free ports that no other cluster has
     * reserved.
     *
     * @param flags the command's flags; ports specified there are used unchanged
     * @throws StartupException if no ports are free
     */
    public void prepare(String name, Map<ClusterSetting, String> flags) throws IOException {
        ClusterMetadata.update(dataDirectory, metadata -> metadata.withName(name));
        assignPorts(flags);
    }

    /** Assigns the ports as {@link #prepare} does, to a cluster that need not have a name. */
    public void assignPorts(Map<ClusterSetting, String> flags) throws IOException {
        var file = new ConfigFile(dataDirectory);
        var stored = file.read();
        if (stored.isSet(ClusterSetting.PORT)) {
            return;
        }
        var ports = new HashMap<>(flags);
        ports.keySet().retainAll(Set.of(ClusterSetting.PORT, ClusterSetting.STATE_PORT));
        // Of two clusters that save the same ports at once, at least one then finds the other's.
        ClusterConfig chosen;
        do {
            chosen = withFreePorts(stored);
            file.write(chosen.with(ports));
        } while (reservedPorts().contains(chosen.number(ClusterSetting.PORT)));
    }

    private ClusterConfig withFreePorts(ClusterConfig config) throws IOException {
        var reserved = reservedPorts();
        for (int offset = STEP; offset <= MAX_OFFSET; offset += STEP) {
            int port = ClusterOptions.DEFAULT_PORT + offset;
            int statePort = ClusterOptions.DEFAULT_STATE_PORT + offset;
            var options =
                    new ClusterOptions(
                            dataDirectory,
                            port,
                            statePort,
                            1,
                            1,
                            new NodeEngine.Simulated(),
                            ServiceNetwork.DEFAULT,
                            null);
            if (!reserved.contains(port)
                    && !reserved.contains(statePort)
                    && ListenPortChecker.areFree(options)) {
                return config.with(ClusterSetting.PORT, port)
                        .with(ClusterSetting.STATE_PORT, statePort);
            }
        }
        throw new StartupException(
                "no free ports for another cluster: remove one with kaptan reset", null);
    }

    /** Returns the ports of the clusters beside this one, and of all that have a Service range. */
    private Set<Integer> reservedPorts() throws IOException {
        var own = dataDirectory.toAbsolutePath().normalize();
        var others = new HashSet<>(ServiceCidrAllocator.of(own).claims().otherOwners(own).values());
        DataDirectoryLayout.children(own.resolveSibling(""))
                .forEach(name -> others.add(own.resolveSibling(name)));
        others.remove(own);
        var ports = new HashSet<Integer>();
        others.forEach(other -> ports.addAll(portsOf(other)));
        return ports;
    }

    /** Returns another cluster's ports; empty if its directory is corrupt or unreadable. */
    private static List<Integer> portsOf(Path directory) {
        try {
            var config = new ConfigFile(directory).readIfMarked();
            return List.of(
                    config.number(ClusterSetting.PORT), config.number(ClusterSetting.STATE_PORT));
        } catch (IOException | IllegalArgumentException unreadable) {
            return List.of();
        }
    }
}
