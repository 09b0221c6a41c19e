package dev.kaptan.standalone.admin.container;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What cannot change during the life of a node container, except for its image.
 *
 * @param port the API server's port, which is the same on the host and in the container
 * @param directories the host's directories, which have the same paths in the container
 * @param environment entries of the form {@code NAME=value}
 */
record NodeContainerSpec(int port, List<Path> directories, List<String> environment) {

    /** These need an address or a file of the host. */
    private static final List<ClusterSetting> UNSUPPORTED =
            List.of(
                    ClusterSetting.APISERVER_ADVERTISE_ADDRESS,
                    ClusterSetting.ALLOW_EXTERNAL_TRAFFIC,
                    ClusterSetting.POD_NETWORK,
                    ClusterSetting.ETCD_SERVERS);

    /** The variables that configure a cluster, unlike those that locate Kaptan on the host. */
    private static final String SETTINGS =
            "KAPTAN_(HEAP|TIERED|LOGGING_FORMAT|PUBLISH_PORTS|(AGENT|CLIENT|CONTROLLER|GATEWAY|SCHEDULER|STATE)_.*)";

    /**
     * @throws UserException if an option does not work in a container
     */
    static NodeContainerSpec of(ClusterConfig config, Map<String, String> environment) {
        for (var setting : UNSUPPORTED) {
            if (config.isSet(setting) && !"false".equals(config.get(setting))) {
                throw new UserException(
                        setting.flag() + " is not supported for a cluster in a container");
            }
        }
        if ("ipv6".equals(config.get(ClusterSetting.IP_FAMILY))) {
            throw new UserException(
                    "--ip-family ipv6 is not supported for a cluster in a container, which"
                            + " publishes its ports over IPv4: use dual");
        }
        var variables = new TreeMap<>(environment);
        variables.keySet().removeIf(name -> !name.matches(SETTINGS));
        variables.putAll(ProxyVariables.forContainers(environment));
        return new NodeContainerSpec(
                config.number(ClusterSetting.PORT),
                Stream.of(
                                config.paths(ClusterSetting.MOUNT).stream(),
                                config.nodeMountSources().stream(),
                                config.paths(ClusterSetting.MANIFESTS).stream(),
                                config.paths(ClusterSetting.PLUGINS).stream())
                        .flatMap(paths -> paths)
                        .map(NodeContainerSpec::requireShareable)
                        .distinct()
                        .toList(),
                variables.entrySet().stream().map(Object::toString).toList());
    }

    private static Path requireShareable(Path directory) {
        if (NodeContainerEnvironment.hidesSystemFiles(directory)) {
            throw new UserException(
                    directory
                            + " cannot be shared, because the container needs its own: choose"
                            + " another directory");
        }
        if (!Files.exists(directory)) {
            throw new UserException(
                    directory + " is not a directory: create it, or change --mount or --manifests");
        }
        return directory;
    }
}
