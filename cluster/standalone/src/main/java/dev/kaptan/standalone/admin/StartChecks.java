package dev.kaptan.standalone.admin;

import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.Rootless;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.NodeScoped;
import dev.kaptan.standalone.datadir.PortMapping;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks the flags of a start on the user's side, wherever the cluster runs. */
record StartChecks(ClusterHandle cluster, Map<ClusterSetting, String> flags) {
    private static final List<ClusterSetting> NODE_SCOPED =
            List.of(
                    ClusterSetting.NODE_LABEL,
                    ClusterSetting.NODE_TAINT,
                    ClusterSetting.NODE_MOUNT,
                    ClusterSetting.PUBLISH);

    private static final int CONNECT_MILLIS = 500;

    /**
     * Checks the flags against the host and the existing nodes, and changes nothing.
     *
     * @throws UserException with all problems
     */
    void check() throws IOException {
        var saved = new ConfigFile(cluster.directory()).readIfMarked();
        var config = saved.with(flags);
        // While the cluster is down, others may take its ports and delete its mounts.
        boolean down =
                (saved.isSet(ClusterSetting.PUBLISH) || saved.isSet(ClusterSetting.NODE_MOUNT))
                        && cluster.outerEngine() == null
                        && cluster.state().isStopped();
        var given = ClusterConfig.DEFAULTS.with(flags);
        var onHost = down ? config : given;
        var problems = new ArrayList<String>();
        if (flags.containsKey(ClusterSetting.NODE_NAMES)) {
            var _ = cluster.layout().nodeNamesAtStart(config.nodeNames());
        }
        if (given.isSet(ClusterSetting.SET)) {
            var _ = ServiceSettings.processEnvironment(given);
        }
        for (var setting : NODE_SCOPED) {
            given.list(setting).stream()
                    .map(NodeScoped::parse)
                    .filter(each ->
                            each.node() != null && !config.nodeNames().contains(each.node()))
                    .forEach(each ->
                            problems.add(
                                    "%s %s names no node of %s"
                                            .formatted(setting.flag(), each, config.nodeNames())));
        }
        onHost.nodeMountSources().stream()
                .filter(Files::notExists)
                .forEach(path -> problems.add("the mount's " + path + " does not exist"));
        if (!NodeContainerEnvironment.isPresent()) {
            checkPorts(onHost.portMappings(), down ? List.of() : saved.portMappings(), problems);
        }
        if (!problems.isEmpty()) {
            throw new UserException(String.join("; ", problems));
        }
    }

    /** The cluster itself may hold the saved ports. */
    private static void checkPorts(
            List<PortMapping> wanted, List<PortMapping> saved, List<String> problems) {
        for (int i = 0; i < wanted.size(); i++) {
            var mapping = wanted.get(i);
            int port =
                    Rootless.isEntered()
                            ? Rootless.publishedPort(mapping.hostPort())
                            : mapping.hostPort();
            if (wanted.subList(0, i).stream().anyMatch(mapping::conflictsWith)) {
                problems.add("port %d is published twice".formatted(port));
            } else if (saved.stream().noneMatch(mapping::conflictsWith) && isTaken(mapping, port)) {
                problems.add(
                        "port %d is in use: stop the program that listens on it, or publish another"
                                .formatted(port));
            } else if (port != mapping.hostPort()) {
                System.out.printf(
                        "  Port %d is published as %d, because only root may listen on it%n",
                        mapping.hostPort(), port);
            }
        }
    }

    /** Connects, because a user of Docker can publish a port on which only root may listen. */
    private static boolean isTaken(PortMapping mapping, int port) {
        var address =
                mapping.address().equals("0.0.0.0") ? PortMapping.LOCALHOST : mapping.address();
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
            return mapping.protocol().equals("TCP");
        } catch (IOException nothingListens) {
            return false;
        }
    }
}
