package dev.kaptan.cli.config;

import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.pki.ClusterPki;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The options of a standalone cluster.
 *
 * @param dataDirectory everything the cluster keeps
 * @param port port of the API on loopback
 * @param statePort port of the state service's first member on loopback
 * @param stateMembers how many members the state service has: 1, 3 or 5
 * @param nodes how many node agents run on the local container engine
 * @param engine that runs the nodes' containers
 * @param services addresses of the cluster's Services
 * @param etcd an external store; null to run one
 * @param advertiseAddress of this machine, at which others reach the API and the nodes; null keeps
 *     everything on loopback
 * @param controlPlane what this machine knows of others that serve the cluster, too; null where it
 *     serves alone
 * @param allowExternalTraffic whether other hosts reach node ports, host ports and the addresses of
 *     Pods and Services; always the case with an {@code advertiseAddress}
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
        boolean allowExternalTraffic) {

    public static final String LOOPBACK = "127.0.0.1";

    public static final int DEFAULT_PORT = 6443;
    public static final int DEFAULT_STATE_PORT = 2379;

    private static final int MOST_NODES = 50;
    private static final boolean LINUX = "Linux".equals(System.getProperty("os.name"));

    public ClusterOptions {
        requirePort("--port", port);
        requirePort("--state-port", statePort);
        if (stateMembers != 1 && stateMembers != 3 && stateMembers != 5) {
            throw new IllegalArgumentException(
                    "--state-members must be 1, 3 or 5, not " + stateMembers);
        }
        if (nodes < 1 || nodes > MOST_NODES) {
            throw new IllegalArgumentException(
                    "--nodes must be between 1 and " + MOST_NODES + ", not " + nodes);
        }
        if (advertiseAddress != null && !isReachable(advertiseAddress)) {
            throw new IllegalArgumentException(
                    "--apiserver-advertise-address must be the IPv4 address of this machine in your"
                            + " network, such as 192.168.1.5, not "
                            + advertiseAddress);
        }
        if (controlPlane != null) {
            requireOneMember(controlPlane, port, stateMembers, nodes);
        }
        dataDirectory = dataDirectory.toAbsolutePath().normalize();
    }

    /** A cluster that no other machine reaches. */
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
                false);
    }

    private static void requireOneMember(
            ControlPlaneConfig plane, int port, int stateMembers, int nodes) {
        if (port != plane.port()) {
            throw new IllegalArgumentException(
                    "the machines of this control plane find each other by ports that follow from"
                            + " --port %1$d: say --port %1$d".formatted(plane.port()));
        }
        if (stateMembers > 1) {
            throw new IllegalArgumentException(
                    "each machine of a control plane has one member of the store: leave"
                            + " --state-members away");
        }
        if (nodes > 1 && plane.node() != null) {
            throw new IllegalArgumentException(
                    "a machine that joined is one node: leave --nodes away");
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
                allowExternalTraffic);
    }

    private static boolean isReachable(String address) {
        return address.matches("\\d{1,3}(\\.\\d{1,3}){3}")
                && !address.startsWith("127.")
                && !address.startsWith("0.");
    }

    private static void requirePort(String option, int port) {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException(
                    option + " must be between 1 and 65535, not " + port);
        }
    }

    ClusterOptions onPorts(int port, int statePort) {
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
                allowExternalTraffic);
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
                allowExternalTraffic);
    }

    public List<String> nodeNames() {
        if (controlPlane != null && controlPlane.node() != null) {
            return List.of(controlPlane.node());
        }
        return IntStream.rangeClosed(1, nodes).mapToObj(i -> "node-" + i).toList();
    }

    /**
     * Of several nodes each has one of its own, where its agent and the host ports of its Pods
     * listen. Other systems than Linux have no further loopback addresses.
     */
    public String nodeAddress(int index) {
        return nodes == 1 || !LINUX ? LOOPBACK : "127.0.0." + (index + 1);
    }

    /** Where the agent of a node is reached. */
    String agentAddress(int index) {
        return advertiseAddress == null ? nodeAddress(index) : advertiseAddress;
    }

    /**
     * Where Pods find a node: at the machine's end of their bridge, which is there without any
     * network, and which no other machine reaches. Loopback is another place for each Pod.
     */
    public String machineAddress(int index) {
        return advertiseAddress != null || !LINUX || engine instanceof NodeEngine.Simulated
                ? agentAddress(index)
                : engine.podRange().gateway().toString();
    }

    /** Where clients and Pods of other machines find the API; of a cluster without, loopback. */
    String apiAddress() {
        return advertiseAddress == null ? LOOPBACK : advertiseAddress;
    }

    /** The address in the {@code kubernetes} EndpointSlice, at which Pods reach the API. */
    public String apiEndpoint() {
        return machineAddress(0);
    }

    /**
     * The first agent listens where a kubelet does, further ones behind the ports of the others.
     */
    public int agentPort(int index) {
        return shifted(index == 0 ? 10250 : 10259 + index);
    }

    /**
     * A port that users do not choose: upstream's own number, moved as far as the API's port was
     * moved from 6443, so that clusters beside each other do not meet.
     */
    public int shifted(int upstreamPort) {
        return upstreamPort + port - DEFAULT_PORT;
    }

    /** The table of the machine's rules that belongs to the cluster of a data directory. */
    public static String ruleTable(Path dataDirectory) {
        return "kaptan_%08x".formatted(dataDirectory.toString().hashCode());
    }

    String ruleTable() {
        return ruleTable(dataDirectory);
    }

    /** The members of the store that runs here. */
    public List<StoreMember> storeMembers() {
        return IntStream.range(0, stateMembers).mapToObj(i -> StoreMember.of(this, i)).toList();
    }

    /** Where the API finds its store. */
    public StoreEndpoints store(ClusterPki pki) {
        if (etcd != null) {
            return etcd;
        }
        return store(
                storeMembers().stream().map(StoreMember::clientUrl).map(URI::create).toList(), pki);
    }

    /** Members of the cluster's store, wherever they are. */
    public static StoreEndpoints store(List<URI> members, ClusterPki pki) {
        return new StoreEndpoints(
                members,
                new StoreEndpoints.Tls(
                        pki.file("etcd/ca.crt"),
                        new StoreEndpoints.ClientIdentity(
                                pki.file("apiserver-etcd-client.crt"),
                                pki.file("apiserver-etcd-client.key"))));
    }

    public String server() {
        return "https://" + LOOPBACK + ":" + port;
    }
}
