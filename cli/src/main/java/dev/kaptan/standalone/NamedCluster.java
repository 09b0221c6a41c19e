package dev.kaptan.standalone;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataLayout;
import dev.kaptan.standalone.datadir.Setting;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One of several clusters whose data directories lie side by side as {@code .kaptan-NAME}. */
record NamedCluster(Path dataDirectory) {

    private static final String PREFIX = ".kaptan-";
    private static final int STEP = 100;
    private static final int MAX_OFFSET = 3000;

    /**
     * Records the name. A new cluster also gets ports that are free and that no other cluster has
     * stored.
     *
     * @param flags ports among them are used as they are
     * @throws StartFailure if no ports are free
     */
    void prepare(String name, Map<Setting, String> flags) throws IOException {
        Files.writeString(dataDirectory.resolve("name"), name + "\n");
        var file = new ConfigFile(dataDirectory);
        var stored = file.read();
        if (stored.isSet(Setting.PORT)) {
            return;
        }
        var ports = new HashMap<>(flags);
        ports.keySet().retainAll(Set.of(Setting.PORT, Setting.STATE_PORT));
        // Held until the choice is stored, so that two starts choose different ports.
        var lock = dataDirectory.resolveSibling(PREFIX + "ports.lock");
        try (var channel =
                        FileChannel.open(
                                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var held = channel.lock()) {
            file.write(withFreePorts(stored).with(ports));
        }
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
                            ServiceNetwork.USUAL,
                            null);
            if (!reserved.contains(port)
                    && !reserved.contains(statePort)
                    && ListenPorts.areFree(options)) {
                return config.with(Setting.PORT, port).with(Setting.STATE_PORT, statePort);
            }
        }
        throw new StartFailure(
                "no ports are free for another cluster: remove one with ./kaptan reset", null);
    }

    private Set<Integer> reservedPorts() throws IOException {
        var ports = new HashSet<Integer>();
        for (var name : DataLayout.children(dataDirectory.resolveSibling(""))) {
            if (name.startsWith(PREFIX)) {
                ports.addAll(portsOf(dataDirectory.resolveSibling(name)));
            }
        }
        return ports;
    }

    /** Another user's or a damaged directory must not stop this cluster. */
    private static List<Integer> portsOf(Path directory) {
        try {
            var config = new ConfigFile(directory).readAnyFormat();
            return List.of(config.number(Setting.PORT), config.number(Setting.STATE_PORT));
        } catch (IOException | IllegalArgumentException unreadable) {
            return List.of();
        }
    }
}
