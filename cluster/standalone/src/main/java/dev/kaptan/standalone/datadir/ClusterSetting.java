package dev.kaptan.standalone.datadir;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.NodeMount;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** An option of {@code kaptan up} that is saved in the data directory. */
public enum ClusterSetting {
    PORT("6443", "Port of the API server"),
    STATE_PORT("2379", "Port of the etcd-compatible store"),
    STATE_MEMBERS("1", "Number of store members: 1, 3 or 5"),
    NODES("1", "Number of nodes on this host. Lowering it drains and removes the last nodes"),
    NODE_NAMES(null, "Names of the first nodes, instead of node-1, node-2 and so on"),
    NODE_LABEL(null, "Label of one node, or of all"),
    NODE_TAINT(null, "Taint of one node, or of all"),
    NODE_MOUNT(null, "Path of the host that hostPath and local volumes find under another one"),
    PUBLISH(null, "Port of the host that leads to a node port, host port, LoadBalancer or Ingress"),
    IMAGE(null, "Image or archive that each up loads, as kaptan image load does"),
    LOCAL_REGISTRY(null, "Port on localhost of a registry that the host and all nodes can use"),
    REGISTRY_MIRROR(null, "Mirror that is tried before a registry. Docker has its own"),
    DOCKER_LOGIN(
            null, "Lets all Pods pull with the logins of a config.json, or without one, yours"),
    CONTEXT(null, "Name of the kubeconfig context, which up then adds to your own kubeconfig"),
    TLS_SAN(null, "Further name or address in the API server's certificate"),
    SET(null, "Property of a service, such as kaptan.agent.max-pods=250"),
    KUBERNETES_VERSION(
            KubernetesRelease.DEFAULT.toString(),
            "Kubernetes release whose API is served: "
                    + String.join(", ", KubernetesRelease.versions())),
    ENGINE(null, "docker, embedded, container, simulated or the address of a Docker engine"),
    MOUNT(null, "Directories to share with a cluster in a container, for hostPath volumes"),
    MEMORY(null, "Heap limit, such as 2Gi. The default is a quarter of the host's memory"),
    APISERVER_ADVERTISE_ADDRESS(null, "Address at which other hosts reach this one"),
    ALLOW_EXTERNAL_TRAFFIC(null, "If true, other hosts can reach node ports, Pods and Services"),
    POD_CIDR(
            null,
            "Range of Pod IPs of a new cluster. The default is one that the host does not use"),
    SERVICE_CIDR(
            null, "Range of Service IPs of a new cluster. LoadBalancers get the adjacent range"),
    IP_FAMILY(null, "IP families of a new cluster: ipv4, ipv6 or dual"),
    POD_NETWORK(null, "How hosts reach each other's Pods: auto, routes or vxlan"),
    DISABLE(
            null,
            "What to turn off: "
                    + String.join(", ", BuiltInComponent.keys())
                    + ", scheduler, kubelet, controller-manager, or a controller or plugin by"
                    + " name"),
    PLUGINS(null, "Directory of jars whose plugins extend the cluster"),
    MANIFESTS(null, "Directory or file of manifests to keep the cluster in sync with"),
    ETCD_SERVERS(null, "URLs of an external etcd to use instead of the built-in store"),
    ETCD_CAFILE(null, "CA certificate of the external etcd"),
    ETCD_CERTFILE(null, "Client certificate for the external etcd"),
    ETCD_KEYFILE(null, "Client key for the external etcd"),
    LOGGING_FORMAT(null, "text, or json for one object per line");

    /** The blocks of RFC 1918, RFC 6598 and RFC 2544, which are not routed on the internet. */
    private static final List<String> PRIVATE_BLOCKS =
            List.of(
                    "10.0.0.0/8",
                    "172.16.0.0/12",
                    "192.168.0.0/16",
                    "100.64.0.0/10",
                    "198.18.0.0/15");

    private static final String LABEL_VALUE = "[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?";
    private static final String LABEL_KEY = "([a-z0-9][-a-z0-9.]{0,252}/)?" + LABEL_VALUE;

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

    /** Returns the placeholder for the value in the help, such as {@code PORT}. */
    public String valueLabel() {
        return switch (this) {
            case PORT, STATE_PORT, LOCAL_REGISTRY -> "PORT";
            case NODE_LABEL -> "KEY=VALUE[@NODE]";
            case NODE_TAINT -> "KEY[=VALUE]:EFFECT[@NODE]";
            case NODE_MOUNT -> "HOST_PATH:NODE_PATH[:ro][@NODE]";
            case PUBLISH -> "[ADDRESS:]HOST_PORT:NODE_PORT[/udp][@NODE]";
            case IMAGE -> "IMAGE";
            case REGISTRY_MIRROR -> "REGISTRY=URL";
            case CONTEXT, TLS_SAN -> "NAME";
            case SET -> "PROPERTY=VALUE";
            case STATE_MEMBERS, NODES -> "COUNT";
            case KUBERNETES_VERSION -> "VERSION";
            case ENGINE -> "ENGINE";
            case MEMORY -> "SIZE";
            case APISERVER_ADVERTISE_ADDRESS -> "ADDRESS";
            case ALLOW_EXTERNAL_TRAFFIC -> "BOOLEAN";
            case POD_CIDR, SERVICE_CIDR -> "CIDR";
            case IP_FAMILY -> "FAMILY";
            case POD_NETWORK -> "MODE";
            case DISABLE, NODE_NAMES -> "NAMES";
            case MANIFESTS -> "PATH";
            case PLUGINS -> "DIR";
            case MOUNT -> "DIRS";
            case ETCD_SERVERS -> "URLS";
            case DOCKER_LOGIN, ETCD_CAFILE, ETCD_CERTFILE, ETCD_KEYFILE -> "FILE";
            case LOGGING_FORMAT -> "FORMAT";
        };
    }

    /**
     * Returns what separates the items of a list, whose flag can be repeated; null for a single
     * value.
     */
    public @Nullable String separator() {
        return switch (this) {
            case DISABLE, MOUNT, NODE_NAMES -> ",";
            case NODE_LABEL,
                    NODE_TAINT,
                    NODE_MOUNT,
                    PUBLISH,
                    IMAGE,
                    REGISTRY_MIRROR,
                    TLS_SAN,
                    SET,
                    MANIFESTS ->
                    "\n";
            default -> null;
        };
    }

    /** Returns the items of a value; one for a setting that is no list. */
    public List<String> split(String value) {
        var separator = separator();
        return separator == null ? List.of(value) : List.of(value.split(separator, -1));
    }

    /** The inverse of {@link #split}. */
    public String join(Collection<String> items) {
        return String.join(Objects.requireNonNullElse(separator(), ","), items);
    }

    /** Returns the values for shell completion; empty if there is no fixed set. */
    public List<String> suggestions() {
        return switch (this) {
            case KUBERNETES_VERSION -> KubernetesRelease.versions();
            case ENGINE -> List.of("docker", "embedded", "container", "simulated");
            case IP_FAMILY -> List.of("ipv4", "ipv6", "dual");
            case POD_NETWORK -> List.of("auto", "routes", "vxlan");
            case DISABLE -> BuiltInComponent.keys();
            case LOGGING_FORMAT -> List.of("text", "json");
            case STATE_MEMBERS -> List.of("1", "3", "5");
            default -> List.of();
        };
    }

    public String description() {
        return description;
    }

    /** Returns the default, or null if there is none or it depends on the host. */
    public @Nullable String defaultValue() {
        return defaultValue;
    }

    /**
     * Validates a value and makes a relative path absolute.
     *
     * @param base the directory against which a relative path is resolved
     * @throws UserException if the value is malformed
     */
    public String normalize(String value, Path base) {
        if (separator() != null && value.isEmpty()) {
            throw new UserException(flag() + " must have a value, or be none");
        }
        return join(
                split(value).stream().map(item -> normalizeItem(item, base)).distinct().toList());
    }

    private String normalizeItem(String value, Path base) {
        switch (this) {
            case MANIFESTS, PLUGINS, DOCKER_LOGIN, ETCD_CAFILE, ETCD_CERTFILE, ETCD_KEYFILE -> {
                return base.toAbsolutePath().resolve(value).normalize().toString();
            }
            case MOUNT -> {
                require(value, ".+", "directories separated by commas");
                return MANIFESTS.normalize(value, base);
            }
            case IMAGE -> {
                require(value, "[^-].*", "the name of an image, or an archive");
                var file = MANIFESTS.normalize(value, base);
                return Files.isRegularFile(Path.of(file)) ? file : value;
            }
            case NODE_MOUNT -> {
                var scoped = NodeScoped.parse(value);
                var mount = NodeMount.parse(scoped.value(), base);
                return new NodeScoped(mount.toString(), scoped.node()).toString();
            }
            case PUBLISH -> PortMapping.parse(value);
            case NODE_NAMES ->
                    require(value, NodeScoped.NODE_NAME, "names of a-z, 0-9, '-' and '.'");
            case NODE_LABEL ->
                    require(
                            NodeScoped.parse(value).value(),
                            LABEL_KEY + "=(" + LABEL_VALUE + ")?",
                            valueLabel());
            case NODE_TAINT ->
                    require(
                            NodeScoped.parse(value).value(),
                            LABEL_KEY
                                    + "(=("
                                    + LABEL_VALUE
                                    + ")?)?:(NoSchedule|PreferNoSchedule|NoExecute)",
                            valueLabel());
            case REGISTRY_MIRROR ->
                    require(value, "(\\*|[-\\w.:]+)=https?://[-\\w.:/]+", valueLabel());
            case CONTEXT ->
                    require(value, "[A-Za-z][-\\w.@/]*", "a name that starts with a letter");
            case TLS_SAN -> require(value, "[-\\w.:*]+", "a DNS name or an IP address");
            case SET -> require(value, "kaptan\\.[^=\\s]+=.*", "kaptan.PROPERTY=VALUE");
            case LOCAL_REGISTRY -> PortMapping.parse(value + ":" + value);
            case PORT, STATE_PORT, STATE_MEMBERS, NODES -> require(value, "\\d{1,9}", "a number");
            case IP_FAMILY -> require(value, "ipv4|ipv6|dual", "ipv4, ipv6 or dual");
            case LOGGING_FORMAT -> require(value, "text|json", "text or json");
            case ALLOW_EXTERNAL_TRAFFIC -> require(value, "true|false", "true or false");
            case KUBERNETES_VERSION -> KubernetesRelease.parse(value);
            case MEMORY -> MemorySize.parse(value);
            case POD_CIDR -> requirePrivateRange(value, 0);
            case SERVICE_CIDR -> requirePrivateRange(value, 1);
            case DISABLE -> require(value, ".+", "names separated by commas");
            case ENGINE, APISERVER_ADVERTISE_ADDRESS, POD_NETWORK, ETCD_SERVERS ->
                    require(value, "\\S.*", "a value");
        }
        return value;
    }

    private void require(String value, String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw new UserException("%s must be %s, not '%s'".formatted(flag(), expected, value));
        }
    }

    /**
     * @param widening by how many bits the range must be able to grow within its block
     */
    private void requirePrivateRange(String value, int widening) {
        var expected = "an IPv4 CIDR with a prefix length from 12 to 24, such as 172.30.0.0/16";
        require(value, "[\\d.]+/(1[2-9]|2[0-4])", expected);
        IpPrefix range;
        try {
            range = IpPrefix.parseSubnet(value);
        } catch (IllegalArgumentException e) {
            throw new UserException(flag() + ": " + e.getMessage(), e);
        }
        var used = new IpPrefix(range.first(), range.prefix() - widening).masked();
        if (PRIVATE_BLOCKS.stream()
                .map(IpPrefix::parseIpv4)
                .noneMatch(block -> block.contains(used))) {
            throw new UserException(
                    "%s %s needs the addresses %s, which are not within one of %s"
                            .formatted(flag(), value, used, String.join(", ", PRIVATE_BLOCKS)));
        }
    }
}
