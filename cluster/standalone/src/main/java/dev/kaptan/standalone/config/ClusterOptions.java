package dev.kaptan.standalone.config;

import static dev.kaptan.cluster.snapshot.SnapshotManifest.MAX_AGENTS;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.embedded.NodeNetwork;
import dev.kaptan.runtime.host.HostIpv6;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The options of a standalone cluster.
 *
 * @param dataDirectory holds all persistent data of the cluster
 * @param port the API server's port on loopback
 * @param statePort the loopback port of the state service's first member
 * @param stateMembers the number of state service members: 1, 3 or 5
 * @param nodes the number of nodes on this host
 * @param engine the container engine of the nodes
 * @param services the Service address ranges
 * @param etcd an external etcd; null to run the built-in store
 * @param advertiseAddress the address at which other hosts reach the API and the nodes; null keeps
 *     everything on loopback
 * @param controlPlane this host's view of a multi-node control plane; null for a single control
 *     plane node
 * @param allowExternalTraffic whether other hosts can reach node ports, host ports, Pod IPs and
 *     Service IPs; always the case with an {@code advertiseAddress}
 */
public record ClusterOptions(
        Path dataDirectory,
        int port,
        int statePort,
        int stateMembers,
        int nodes,
        NodeEngine engine,
        ServiceNetwork services,
        @Nullable StoreEndpoints etcd,
        @Nullable String advertiseAddress,
        @Nullable ControlPlaneConfig controlPlane,
        boolean allowExternalTraffic,
        ClusterFeatures features) {

    public static final String LOOPBACK = "127.0.0.1";

    public static final int DEFAULT_PORT = 6443;
    public static final int DEFAULT_STATE_PORT = 2379;

    private static final boolean LINUX = Platform.current().isContainerHost();

    public ClusterOptions {
        requirePort("--port", port);
        requirePort("--state-port", statePort);
        if (stateMembers != 1 && stateMembers != 3 && stateMembers != 5) {
            throw new UserException("--state-members must be 1, 3 or 5, not " + stateMembers);
        }
        if (nodes < 1 || nodes > maxNodes(engine, advertiseAddress)) {
            throw new UserException(
                    "--nodes must be between 1 and %d, or %d with --engine simulated on a single host, not %d"
                            .formatted(MAX_AGENTS, SimulatedNodes.MAX_NODES, nodes));
        }
        if (advertiseAddress != null && !isReachable(advertiseAddress)) {
            throw new UserException(
                    "--apiserver-advertise-address must be the IPv4 address of this host on your"
                            + " network, such as 192.168.1.5, not "
                            + advertiseAddress);
        }
        if ((advertiseAddress != null || allowExternalTraffic) && Rootless.isEntered()) {
            throw new UserException(
                    "other hosts cannot reach a cluster that runs without root and without Docker:"
                            + " omit --apiserver-advertise-address and --allow-external-traffic");
        }
        if (controlPlane != null) {
            requireOneMember(controlPlane, port, stateMembers, nodes);
        }
        if (nodes > 1 && ClusterMetadata.read(dataDirectory).nodeName() != null) {
            throw new UserException("a host of kaptan init runs exactly one node: omit --nodes");
        }
        if (features.config().isSet(ClusterSetting.NODE_NAMES)
                && ClusterMetadata.read(dataDirectory).nodeName() != null) {
            throw new UserException(
                    "kaptan init names its node with --node-name: omit --node-names");
        }
        // Another network's plugins would not run in a node's namespace, and joining hosts do not
        // learn the option.
        if (!(features.has(BuiltInComponent.CNI) && features.has(BuiltInComponent.KUBE_PROXY))
                && (nodes > 1
                        || advertiseAddress != null
                        || !(engine instanceof NodeEngine.Embedded))) {
            throw new UserException(
                    "--disable cni and kube-proxy need --engine embedded, and one node on a single"
                            + " host");
        }
        dataDirectory = dataDirectory.toAbsolutePath().normalize();
    }

    /** Creates options for a cluster that other hosts cannot reach. */
    public ClusterOptions(
            Path dataDirectory,
            int port,
            int statePort,
            int stateMembers,
            int nodes,
            NodeEngine engine,
            ServiceNetwork services,
            @Nullable StoreEndpoints etcd) {
        this(
                dataDirectory,
                port,
                statePort,
                stateMembers,
                nodes,
                engine,
                services,
                etcd,
                null,
                null,
                false,
                ClusterFeatures.DEFAULT);
    }

    /** Returns how many nodes a cluster with these options can have. */
    public int maxNodes() {
        return maxNodes(engine, advertiseAddress);
    }

    private static int maxNodes(NodeEngine engine, @Nullable String advertiseAddress) {
        return engine instanceof NodeEngine.Simulated && advertiseAddress == null
                ? SimulatedNodes.MAX_NODES
                : MAX_AGENTS;
    }

    private static void requireOneMember(
            ControlPlaneConfig plane, int port, int stateMembers, int nodes) {
        if (port != plane.port()) {
            throw new UserException(
                    "the nodes of this control plane connect to each other on ports derived from --port %1$d: use --port %1$d"
                            .formatted(plane.port()));
        }
        if (stateMembers > 1) {
            throw new UserException(
                    "each control plane node runs exactly one store member: omit --state-members");
        }
        if (nodes > 1 && plane.node() != null) {
            throw new UserException("a joined host runs exactly one node: omit --nodes");
        }
    }

    public ClusterOptions with(ControlPlaneConfig plane) {
        return new ClusterOptions(
                dataDirectory,
                port,
                statePort,
                stateMembers,
                nodes,
                engine,
                services,
                etcd,
                advertiseAddress,
                plane,
                allowExternalTraffic,
                features);
    }

    private static boolean isReachable(String address) {
        return address.matches("\\d{1,3}(\\.\\d{1,3}){3}")
                && !address.startsWith("127.")
                && !address.startsWith("0.");
    }

    private static void requirePort(String option, int port) {
        if (port < 1 || port > 65535) {
            throw new UserException(option + " must be between 1 and 65535, not " + port);
        }
    }

    ClusterOptions withPorts(int port, int statePort) {
        return new ClusterOptions(
                dataDirectory,
                port,
                statePort,
                stateMembers,
                nodes,
                engine,
                services,
                etcd,
                advertiseAddress,
                controlPlane,
                allowExternalTraffic,
                features);
    }

    public ClusterOptions withNodes(int count) {
        return new ClusterOptions(
                dataDirectory,
                port,
                statePort,
                stateMembers,
                count,
                engine,
                services,
                etcd,
                advertiseAddress,
                controlPlane,
                allowExternalTraffic,
                features);
    }

    /** Returns the node name from {@code kaptan init} or {@code kaptan join}; otherwise null. */
    @Nullable String hostNodeName() {
        return controlPlane != null && controlPlane.node() != null
                ? controlPlane.node()
                : ClusterMetadata.read(dataDirectory).nodeName();
    }

    /** Returns how many of the nodes, counting from the first, have an agent. */
    public int agents() {
        return Math.min(nodes, MAX_AGENTS);
    }

    /** Returns the names of the nodes that have no agent. */
    public List<String> agentlessNodeNames() {
        return nodeNames().stream().skip(agents()).toList();
    }

    /** Returns the range from which Nodes get their Pod CIDRs. */
    public IpPrefix podCidrPool() {
        return podCidrPool(engine, nodes);
    }

    static IpPrefix podCidrPool(NodeEngine engine, int nodes) {
        return engine instanceof NodeEngine.Simulated
                ? SimulatedNodes.podRange(nodes)
                : engine.podRange();
    }

    public List<String> nodeNames() {
        var named = hostNodeName();
        if (named != null) {
            return List.of(named);
        }
        return new DataDirectoryLayout(dataDirectory).nodeNames(nodes);
    }

    /**
     * Returns whether each node can have its own network stack (ADR 103). Other hosts could not
     * reach such nodes, and Docker cannot run them.
     */
    public boolean allowsSeparateNodes() {
        return nodes > 1 && advertiseAddress == null && engine instanceof NodeEngine.Embedded;
    }

    /** Returns whether each node has its own network stack, after {@link NodeNetwork#claim}. */
    public boolean hasSeparateNodes() {
        return allowsSeparateNodes() && nodeNetwork().range() != null;
    }

    /** Returns whether a node's agent is a process in the node's own network namespace. */
    public boolean isInNamespace(int index) {
        return index > 0 && hasSeparateNodes();
    }

    public NodeNetwork nodeNetwork() {
        return new NodeNetwork(EngineSelector.directory(dataDirectory));
    }

    /**
     * Returns the CIDRs of the bridge that has the nodes' addresses, with a comma between those of
     * two families.
     */
    public String nodeRanges() {
        return services.family()
                .podRanges(
                        hasSeparateNodes()
                                ? Objects.requireNonNull(nodeNetwork().range())
                                : engine.podRange());
    }

    /**
     * Returns the loopback address of a node's agent and host ports. On Linux, nodes that share a
     * network stack have one each; other systems have only 127.0.0.1.
     */
    public String nodeAddress(int index) {
        return hasSeparateNodes() || !LINUX ? LOOPBACK : "127.0.0." + (index + 1);
    }

    /** Returns the address on which a node's agent listens. */
    String agentAddress(int index) {
        if (isInNamespace(index)) {
            return "0.0.0.0";
        }
        return advertiseAddress == null ? nodeAddress(index) : advertiseAddress;
    }

    /**
     * Returns the address of each IP family at which Pods reach a node. On a single Linux host, it
     * is on a bridge, which exists even offline and is unreachable from other hosts. Loopback would
     * not work, because each Pod has its own.
     */
    public List<String> hostAddresses(int index) {
        var family = services.family();
        if (advertiseAddress != null) {
            return advertisedAddresses(advertiseAddress, family);
        }
        return hasBridge()
                ? IpPrefix.parseOnePerFamily(nodeRanges()).stream()
                        .map(range ->
                                NodeNetwork.address(range, isInNamespace(index) ? index : 0)
                                        .toString())
                        .toList()
                : family.select(nodeAddress(index), "::1");
    }

    /** Returns the addresses of a host that other hosts reach at an IPv4 address. */
    static List<String> advertisedAddresses(String ipv4, ClusterIpFamily family) {
        return family == ClusterIpFamily.IPV4
                ? List.of(ipv4)
                : List.of(ipv4, HostIpv6.CURRENT.addressBeside(ipv4));
    }

    private boolean hasBridge() {
        return LINUX && !(engine instanceof NodeEngine.Simulated);
    }

    /**
     * Returns the API address for clients and Pods on other hosts; loopback for a single-host
     * cluster.
     */
    String apiAddress() {
        return advertiseAddress == null ? LOOPBACK : advertiseAddress;
    }

    /** The address in the {@code kubernetes} EndpointSlice, at which Pods reach the API. */
    public String apiEndpoint() {
        return advertiseAddress == null && hasBridge()
                ? hostAddresses(0).getFirst()
                : agentAddress(0);
    }

    /**
     * Returns a node agent's port. The first agent of a network stack uses the kubelet port; the
     * others use ports above the scheduler's.
     */
    public int agentPort(int index) {
        return offsetPort(index == 0 || hasSeparateNodes() ? 10250 : 10259 + index);
    }

    /**
     * Returns a component's upstream default port, shifted as far as the API port is from 6443, so
     * that clusters on one host do not conflict.
     */
    public int offsetPort(int upstreamPort) {
        return upstreamPort + port - DEFAULT_PORT;
    }

    /** Returns the name of the host's nftables table for the cluster in a data directory. */
    public static String ruleTable(Path dataDirectory) {
        return "kaptan_%08x".formatted(dataDirectory.toString().hashCode());
    }

    String ruleTable() {
        return ruleTable(dataDirectory);
    }

    /** Returns the store members that run on this host. */
    public List<StoreMember> storeMembers() {
        return IntStream.range(0, stateMembers).mapToObj(i -> StoreMember.of(this, i)).toList();
    }

    /** Returns the store endpoints that the API server uses. */
    public StoreEndpoints store(ClusterPki pki) {
        if (etcd != null) {
            return etcd;
        }
        return store(
                storeMembers().stream().map(StoreMember::clientUrl).map(URI::create).toList(), pki);
    }

    /** Returns endpoints, with TLS settings, for the given local or remote store members. */
    public static StoreEndpoints store(List<URI> members, ClusterPki pki) {
        return new StoreEndpoints(
                members,
                new StoreEndpoints.Tls(
                        pki.file("etcd/ca.crt"),
                        new StoreEndpoints.ClientIdentity(
                                pki.file("apiserver-etcd-client.crt"),
                                pki.file("apiserver-etcd-client.key"))));
    }

    /** Returns the URL at which the cluster's own components reach the API. */
    public String internalServer() {
        return hasSeparateNodes() ? "https://" + IpAddress.withPort(apiEndpoint(), port) : server();
    }

    public String server() {
        return "https://" + LOOPBACK + ":" + port;
    }

    /** Returns whether other hosts connect to the API, or a container publishes its port. */
    public boolean listensOnAllAddresses() {
        return advertiseAddress != null || NodeContainerEnvironment.isPresent();
    }
}
