package dev.kaptan.standalone.datadir;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.snapshot.SnapshotManifest;
import dev.kaptan.helpers.NodeMount;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of a cluster.
 *
 * @param values the settings that are set; all others have their default
 */
public record ClusterConfig(Map<ClusterSetting, String> values) {

    /** The flag value that resets a setting to its default. */
    public static final String NONE = "none";

    public static final ClusterConfig DEFAULTS = new ClusterConfig(Map.of());

    private static final Set<ClusterSetting> ETCD_FILES =
            Set.of(
                    ClusterSetting.ETCD_CAFILE,
                    ClusterSetting.ETCD_CERTFILE,
                    ClusterSetting.ETCD_KEYFILE);

    public ClusterConfig {
        values = Map.copyOf(values);
    }

    /**
     * Returns this configuration with the flags applied. Changing the etcd URLs also clears the
     * saved etcd TLS file paths.
     *
     * @throws UserException if a value is malformed
     */
    public ClusterConfig with(Map<ClusterSetting, String> flags) {
        return with(flags, Path.of(""));
    }

    public ClusterConfig with(ClusterSetting setting, Object value) {
        return with(Map.of(setting, value.toString()));
    }

    /** Returns this configuration with other items of a list setting. */
    public ClusterConfig withList(ClusterSetting setting, List<String> items) {
        return with(setting, items.isEmpty() ? NONE : setting.join(items));
    }

    ClusterConfig with(Map<ClusterSetting, String> flags, Path base) {
        var merged = new HashMap<>(values);
        var servers = flags.get(ClusterSetting.ETCD_SERVERS);
        if (servers != null && !servers.equals(get(ClusterSetting.ETCD_SERVERS))) {
            merged.keySet().removeAll(ETCD_FILES);
        }
        flags.forEach((setting, value) -> {
            if (value.equals(NONE)) {
                merged.remove(setting);
            } else {
                merged.put(setting, setting.normalize(value, base));
            }
        });
        return new ClusterConfig(merged);
    }

    public boolean isSet(ClusterSetting setting) {
        return values.containsKey(setting);
    }

    /** Returns the value or its default; null if there is neither. */
    public @Nullable String get(ClusterSetting setting) {
        var value = values.get(setting);
        return value == null ? setting.defaultValue() : value;
    }

    public KubernetesRelease release() {
        return KubernetesRelease.parse(
                Objects.requireNonNull(get(ClusterSetting.KUBERNETES_VERSION)));
    }

    /** Returns the value of a port or count setting. */
    public int number(ClusterSetting setting) {
        return Integer.parseInt(Objects.requireNonNull(get(setting)));
    }

    /** Returns the absolute path of a file or directory setting; null if it is not set. */
    public @Nullable Path path(ClusterSetting setting) {
        var value = get(setting);
        return value == null ? null : Path.of(value);
    }

    /** Returns the value of a CIDR setting; null if it is not set. */
    public @Nullable IpPrefix cidr(ClusterSetting setting) {
        var value = get(setting);
        return value == null ? null : IpPrefix.parseSubnet(value);
    }

    /** Returns the items of a list setting; empty if it is not set. */
    public List<String> list(ClusterSetting setting) {
        var value = get(setting);
        return value == null ? List.of() : setting.split(value);
    }

    /** Returns the values of a {@link NodeScoped} list that apply to a node. */
    public List<String> list(ClusterSetting setting, String node) {
        return list(setting).stream()
                .map(NodeScoped::parse)
                .filter(each -> each.appliesTo(node))
                .map(NodeScoped::value)
                .toList();
    }

    /** Returns the absolute paths of a setting that lists files or directories. */
    public List<Path> paths(ClusterSetting setting) {
        return list(setting).stream().map(Path::of).toList();
    }

    /** Returns the paths of the host that {@link ClusterSetting#NODE_MOUNT} shows to any node. */
    public List<Path> nodeMountSources() {
        return list(ClusterSetting.NODE_MOUNT).stream()
                .map(each ->
                        NodeMount.parse(NodeScoped.parse(each).value(), Path.of("")).hostPath())
                .distinct()
                .toList();
    }

    public List<String> nodeNames() {
        return SnapshotManifest.nodeNames(
                list(ClusterSetting.NODE_NAMES), number(ClusterSetting.NODES));
    }

    /** Returns the ports that the options publish, including that of the local registry. */
    public List<PortMapping> portMappings() {
        return Stream.concat(
                        list(ClusterSetting.PUBLISH).stream(),
                        list(ClusterSetting.LOCAL_REGISTRY).stream().map(port -> port + ":" + port))
                .map(PortMapping::parse)
                .toList();
    }

    /**
     * Returns the entries of a list whose items are {@code KEY=VALUE}. The last one of a key wins.
     */
    public static Map<String, String> pairs(List<String> items) {
        var pairs = new LinkedHashMap<String, String>();
        items.stream().map(item -> item.split("=", 2)).forEach(pair -> pairs.put(pair[0], pair[1]));
        return pairs;
    }

    /** Returns whether a setting has another value here than there, defaults included. */
    public boolean differsFrom(ClusterConfig other) {
        return Stream.of(ClusterSetting.values())
                .anyMatch(setting -> !Objects.equals(get(setting), other.get(setting)));
    }
}
