package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.linux.NodeNamespace;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Ties each Pod's addresses to its port of the Pod bridge, because NetworkPolicies identify a Pod
 * by its address (ADR 115). The rules remain after shutdown. Thread-safe.
 */
public final class PodSourceGuard {

    private static final Logger LOG = LoggerFactory.getLogger(PodSourceGuard.class);

    /** The discard service (RFC 863). */
    private static final int PROBE_PORT = 9;

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(10);
    private static final long LONGEST_PAUSE_MILLIS = 64;

    /** The chains of deleted ports are harmless, so they are removed in batches. */
    private static final int STALE_CHAINS = 64;

    private static final Pattern CHAIN = Pattern.compile("jump port_(\\d+)");

    /** Frames to the bridge's reserved multicast addresses skip the prerouting hook. */
    private static final String BASE =
            """
            add table %1$s
            add map %1$s ports { type iface_index : verdict; }
            add chain %1$s sources { type filter hook prerouting priority -300; }
            add chain %1$s reserved { type filter hook input priority -300; }
            flush chain %1$s sources
            flush chain %1$s reserved
            add rule %1$s sources iif vmap @ports
            add rule %1$s reserved meta pkttype multicast iif vmap @ports
            """;

    /** The last sandbox that had an address, once its rules are written. */
    private static final class Owner {
        String sandbox = "";
    }

    private final PrivilegedHostAccess host;
    private final String table;
    private final String podNetwork;
    private final Map<IpAddress, Owner> owners = new ConcurrentHashMap<>();
    private final Map<Integer, PodPortChain> chains = new ConcurrentHashMap<>();
    private final Set<Integer> unwritten = ConcurrentHashMap.newKeySet();

    /** The ports that have a chain in the kernel, including those of an earlier agent. */
    private final Set<Integer> written = new HashSet<>();

    private boolean current;
    private volatile boolean supported;
    private volatile boolean warned;

    /**
     * @param serviceTable the name of the cluster's nftables table
     * @param podNetwork a Pod CIDR of the cluster
     */
    public PodSourceGuard(PrivilegedHostAccess host, String serviceTable, String podNetwork) {
        this.host = host;
        this.table = table(serviceTable);
        this.podNetwork = podNetwork;
    }

    private static String table(String serviceTable) {
        return "bridge " + serviceTable;
    }

    /** Removes a cluster's rules from the host. */
    public static void remove(PrivilegedHostAccess host, String serviceTable)
            throws InterruptedException {
        try {
            host.runNft("table %1$s\ndelete table %1$s\n".formatted(table(serviceTable)));
        } catch (IOException e) {
            LOG.debug("the kernel has no nftables for bridges", e);
        }
    }

    /**
     * Writes a sandbox's rules, unless that has been done. Call it before its first container
     * starts. Does nothing if the sandbox is not on a bridge or the host cannot filter bridges.
     *
     * @param addresses at most one of each IP family
     * @throws IOException if the sandbox's containers must not start
     */
    public void bind(String sandbox, List<String> addresses)
            throws IOException, InterruptedException {
        var parsed =
                addresses.stream()
                        .map(IpAddress::parse)
                        .sorted(Comparator.comparing(IpAddress::family))
                        .toList();
        if (parsed.isEmpty()) {
            return;
        }
        var owner = owners.computeIfAbsent(parsed.getFirst(), _ -> new Owner());
        synchronized (owner) {
            if (!owner.sandbox.equals(sandbox)) {
                var chain = locateIfFiltered(parsed);
                if (chain != null) {
                    chains.put(chain.port(), chain);
                    unwritten.add(chain.port());
                    write();
                }
                owner.sandbox = sandbox;
            }
        }
    }

    private @Nullable PodPortChain locateIfFiltered(List<IpAddress> addresses)
            throws IOException, InterruptedException {
        try {
            return locate(addresses);
        } catch (IOException e) {
            if (hasBridge() && canFilter()) {
                throw e;
            }
            return null;
        }
    }

    /** Returns whether {@link #bind} has found that this host cannot filter its bridges. */
    public boolean isUnsupported() {
        return warned && !supported;
    }

    private synchronized boolean canFilter() throws IOException, InterruptedException {
        if (!supported) {
            writeAll();
        }
        return supported;
    }

    /**
     * Finds the port that responds to an address, whatever the container engine. No other Pod can
     * respond, because each has its rules before it runs a container.
     *
     * @return null if the address is not on a bridge
     */
    private @Nullable PodPortChain locate(List<IpAddress> addresses)
            throws IOException, InterruptedException {
        var address = addresses.getFirst().toInetAddress();
        var deadline = Deadline.in(LOOKUP_TIMEOUT);
        for (long pause = 1;
                !deadline.isExpired();
                pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            probe(address);
            var neighbors = NetlinkNeighbors.neighbors(address);
            var ports =
                    NetlinkNeighbors.forwardingEntries().stream()
                            .filter(entry ->
                                    neighbors.stream()
                                            .anyMatch(each -> each.device() == entry.bridge()))
                            .toList();
            for (var port : ports) {
                if (!port.permanent()
                        && neighbors.stream()
                                .anyMatch(each ->
                                        each.device() == port.bridge()
                                                && each.mac().equals(port.mac()))) {
                    return new PodPortChain(port.device(), port.mac(), addresses);
                }
            }
            if (ports.isEmpty() && (!neighbors.isEmpty() || !hasBridge())) {
                return null;
            }
            Thread.sleep(pause);
            if (pause == LONGEST_PAUSE_MILLIS) {
                // The entry may be that of the address's last owner, or wait for a lost request.
                host.run(
                        List.of("ip", "neighbour", "flush", "to", addresses.getFirst().toString()));
            }
        }
        throw new IOException(addresses.getFirst() + " does not respond on the Pod bridge");
    }

    /** Makes the kernel resolve the address, and the bridge learn the port. */
    private static void probe(InetAddress address) {
        try (var socket = new DatagramSocket()) {
            socket.send(new DatagramPacket(new byte[0], 0, address, PROBE_PORT));
        } catch (IOException e) {
            LOG.debug("failed to send a datagram to {}", address, e);
        }
    }

    private boolean hasBridge() throws IOException {
        return new InterfaceAddresses()
                .within(podNetwork).stream()
                        .anyMatch(name ->
                                Files.isDirectory(
                                        NodeNamespace.interfaces().resolve(name).resolve("brif")));
    }

    /** Writes all rules again, after another program may have removed them. */
    public synchronized void restore() {
        current = false;
        unwritten.addAll(chains.keySet());
        try {
            write();
        } catch (IOException e) {
            LOG.warn("Pods may send with the addresses of others: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes the rules of all sandboxes that wait for it in one transaction. */
    private synchronized void write() throws IOException, InterruptedException {
        var ports = Set.copyOf(unwritten);
        if (ports.isEmpty()) {
            return;
        }
        if (!current || !writeChange(ports)) {
            writeAll();
        }
        unwritten.removeAll(ports);
    }

    private boolean writeChange(Set<Integer> ports) throws InterruptedException {
        try {
            run("", ports);
            return true;
        } catch (IOException e) {
            LOG.debug("the table {} may have been removed", table, e);
            return false;
        }
    }

    private void writeAll() throws IOException, InterruptedException {
        current = false;
        if (!supported && !warned) {
            adoptChains();
        }
        chains.keySet().removeIf(NetlinkNeighbors::isDeleted);
        try {
            run(BASE.formatted(table), Set.copyOf(chains.keySet()));
        } catch (IOException e) {
            if (supported) {
                throw e;
            } else if (!warned) {
                warned = true;
                LOG.warn(
                        "Containers start without NET_RAW, so that they cannot forge addresses,"
                                + " because nftables cannot filter this host's bridges: {}",
                        e.getMessage());
            }
            return;
        }
        current = true;
        supported = true;
    }

    /** Finds the chains of an earlier agent, so that they are removed with their ports. */
    private void adoptChains() throws InterruptedException {
        try {
            CHAIN.matcher(host.runNft("list map %s ports\n".formatted(table)))
                    .results()
                    .forEach(match -> written.add(Integer.valueOf(match.group(1))));
        } catch (IOException e) {
            LOG.debug("the table {} does not exist", table, e);
        }
    }

    private void run(String prefix, Set<Integer> ports) throws IOException, InterruptedException {
        var script = new StringBuilder(prefix);
        ports.stream()
                .map(chains::get)
                .filter(Objects::nonNull)
                .forEach(chain -> script.append(chain.create(table)));
        var deleted = written.stream().filter(NetlinkNeighbors::isDeleted).toList();
        var stale = deleted.size() < STALE_CHAINS ? List.<Integer>of() : deleted;
        stale.forEach(port -> script.append(PodPortChain.remove(table, port)));
        host.runNft(script.toString());
        written.addAll(ports);
        stale.forEach(written::remove);
        stale.forEach(chains::remove);
    }
}
