package dev.kaptan.cli.command;

import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.Rootless;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.NodeScoped;
import dev.kaptan.standalone.datadir.PortMapping;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.run.LocalRegistry;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * What {@code up} and {@code restart} do on the user's side of a start, wherever the cluster runs.
 *
 * @param flags those of the command line
 */
record StartSteps(ClusterHandle cluster, Map<ClusterSetting, String> flags) {
    private static final List<ClusterSetting> NODE_SCOPED =
            List.of(
                    ClusterSetting.NODE_LABEL,
                    ClusterSetting.NODE_TAINT,
                    ClusterSetting.NODE_MOUNT,
                    ClusterSetting.PUBLISH);
    private static final int CONNECT_MILLIS = 500;
    private static final long REGISTRY_TIMEOUT_SECONDS = 180;

    private ClusterConfig saved() throws IOException {
        return new ConfigFile(cluster.directory()).readIfMarked();
    }

    /** Returns whether the flags change a saved option. A container has no engine among those. */
    boolean changeOptions() throws IOException {
        var saved = saved();
        var changed =
                saved.with(flags).withList(ClusterSetting.IMAGE, saved.list(ClusterSetting.IMAGE));
        return (cluster.outerEngine() == null
                        ? changed
                        : changed.with(ClusterSetting.ENGINE, ClusterConfig.NONE))
                .differsFrom(saved);
    }

    /**
     * Checks the flags against the host and the existing nodes, and changes nothing.
     *
     * @throws UserException with all problems
     */
    void check() throws IOException {
        var saved = saved();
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

    /** Loads the images, adds the context and waits for the registry. Returns the exit code. */
    int complete() throws IOException {
        if (NodeContainerEnvironment.hostCommand() != null || cluster.isJoinedNode()) {
            return 0;
        }
        var config = saved().with(flags);
        if (config.isSet(ClusterSetting.CONTEXT) && !NodeContainerEnvironment.isPresent()) {
            KubeconfigCommand.mergeIfMissing(cluster);
        }
        if (config.isSet(ClusterSetting.IMAGE)) {
            var load =
                    new ArrayList<>(List.of("image", "load", "--data-dir=" + cluster.directory()));
            load.addAll(config.list(ClusterSetting.IMAGE));
            if (KaptanCommand.run(load) != 0) {
                return 1;
            }
        }
        if (config.isSet(ClusterSetting.LOCAL_REGISTRY) && !cluster.isSimulated()) {
            awaitRegistry();
            System.out.println(
                    "The local registry is at localhost:"
                            + config.get(ClusterSetting.LOCAL_REGISTRY));
        }
        return 0;
    }

    private void awaitRegistry() {
        try (var client = ApiClientFactory.client(cluster.layout().kubeconfig())) {
            client.apps()
                    .deployments()
                    .inNamespace(LocalRegistry.NAMESPACE)
                    .withName(LocalRegistry.NAME)
                    .waitUntilReady(REGISTRY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (KubernetesClientException e) {
            throw new UserException(
                    "the local registry is not ready: it needs the image %s; see kubectl -n %s describe pods"
                            .formatted(LocalRegistry.IMAGE, LocalRegistry.NAMESPACE),
                    e);
        }
    }
}
