package dev.kaptan.cli.datadir;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Locale;

/** An option of {@code kaptan up} that the data directory stores. */
public enum ClusterSetting {
    PORT("6443", "Port of the API server"),
    STATE_PORT("2379", "Port of the etcd-compatible store"),
    STATE_MEMBERS("1", "Members of the store: 1, 3 or 5"),
    NODES("1", "Nodes on this host. Lowering the number drains and removes the last ones"),
    ENGINE(null, "docker, embedded, simulated or the address of a Docker engine"),
    MEMORY(null, "Heap limit, such as 2Gi. The default is a quarter of the host's memory"),
    APISERVER_ADVERTISE_ADDRESS(null, "Address at which other hosts reach this one"),
    ALLOW_EXTERNAL_TRAFFIC(null, "true lets other hosts reach node ports, Pods and Services"),
    POD_NETWORK(null, "How hosts reach each other's Pods: auto, routes or vxlan"),
    MANIFESTS(null, "Folder of manifests that the cluster is kept in sync with"),
    ETCD_SERVERS(null, "URLs of an etcd to use instead of Kaptan's own store"),
    ETCD_CAFILE(null, "CA certificate of that etcd"),
    ETCD_CERTFILE(null, "Client certificate for that etcd"),
    ETCD_KEYFILE(null, "Key of that client certificate"),
    LOGGING_FORMAT(null, "text, or json for one object per line");

    private final @Nullable String defaultValue;
    private final String description;

    ClusterSetting(@Nullable String defaultValue, String description) {
        this.defaultValue = defaultValue;
        this.description = description;
    }

    /** The key in {@code config.yaml}, such as {@code state-port}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The command line flag, such as {@code --state-port}. */
    public String flag() {
        return "--" + key();
    }

    public String description() {
        return description;
    }

    @Nullable String defaultValue() {
        return defaultValue;
    }

    /**
     * Checks a value and makes it independent of the working directory.
     *
     * @param base against which a relative path is resolved
     * @throws IllegalArgumentException if the value has the wrong form
     */
    String normalize(String value, Path base) {
        switch (this) {
            case MANIFESTS, ETCD_CAFILE, ETCD_CERTFILE, ETCD_KEYFILE -> {
                return base.toAbsolutePath().resolve(value).normalize().toString();
            }
            case PORT, STATE_PORT, STATE_MEMBERS, NODES -> require(value, "\\d{1,9}", "a number");
            case LOGGING_FORMAT -> require(value, "text|json", "text or json");
            case ALLOW_EXTERNAL_TRAFFIC -> require(value, "true|false", "true or false");
            case MEMORY -> MemorySize.parse(value);
            case ENGINE, APISERVER_ADVERTISE_ADDRESS, POD_NETWORK, ETCD_SERVERS ->
                    require(value, "\\S.*", "a value");
        }
        return value;
    }

    private void require(String value, String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException(
                    "%s must be %s, not '%s'".formatted(flag(), expected, value));
        }
    }
}
