package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.net.SocketTable;
import dev.kaptan.helpers.net.SocketTable.Listener;
import dev.kaptan.linux.BridgeDevice;
import dev.kaptan.linux.NamespaceSockets;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.host.RootlessFiles;
import dev.kaptan.service.http.ConnectionBudget;
import dev.kaptan.standalone.platform.Ipv6LoopbackReservation;
import dev.kaptan.standalone.platform.relay.HostPortImporter;
import dev.kaptan.standalone.platform.relay.PortRelay;
import dev.kaptan.standalone.platform.rootless.Uplink;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connects the network of a cluster without root to its host: it keeps the uplink running,
 * publishes the cluster's ports on the host's loopback, and imports the host's. The supervisor does
 * that because it is the cluster's only process on the host's network.
 */
final class RootlessNetwork implements AutoCloseable {

    /** A bridge without ports, which only carries {@link Rootless#HOST_ADDRESS}. */
    private static final String HOST_DEVICE = "kaptan-host";

    private static final Duration SYNC_PERIOD = Duration.ofSeconds(2);
    private static final int SYNCS_PER_UPLINK_RETRY = 5;

    /** The API, the Services and the imported ports each have this limit. */
    private static final int MAX_CONNECTIONS = 2048;

    private record PublishedPort(Listener listener, Closeable relay) {}

    private final Uplink uplink;
    private final Consumer<String> log;

    private final SocketTable hostSockets = Uplink.hostSockets();

    private final NamespaceSockets host;
    private final PortRelay api;
    private final PortRelay services;
    private final HostPortImporter importer;
    private final Map<String, PublishedPort> published = new HashMap<>();

    /** The TCP ports of the cluster's own servers, which no import may take while it restarts. */
    private Set<Integer> reserved = Set.of();

    private Closeable apiOnIpv6 = () -> {};

    private final Thread syncing =
            Thread.ofPlatform().daemon().name("rootless-network").unstarted(this::syncPeriodically);

    private RootlessNetwork(Uplink uplink, Consumer<String> log) throws IOException {
        this.uplink = uplink;
        this.log = log;
        host = NamespaceSockets.ofThisThread();
        var cluster = NamespaceSockets.of(Rootless.NETWORK);
        if (!cluster.call(RootlessNetwork::ensureHostDevice)) {
            log.accept(
                    "failed to create "
                            + HOST_DEVICE
                            + ", so Pods cannot reach the host's servers");
        }
        api = new PortRelay(host, cluster, budgetByUser());
        services = new PortRelay(host, cluster, budgetByUser());
        importer =
                new HostPortImporter(
                        new PortRelay(cluster, host, new ConnectionBudget(RootlessNetwork::limit)));
    }

    /** Returns whether the address exists. The namespace may be older than this supervisor. */
    private static boolean ensureHostDevice() throws SocketException {
        return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(Rootless.HOST_ADDRESS))
                        != null
                || BridgeDevice.create(
                        HOST_DEVICE, List.of(IpPrefix.parseIpv4(Rootless.HOST_ADDRESS + "/30")));
    }

    /** The cluster's user is root in this namespace. */
    private ConnectionBudget budgetByUser() {
        return new ConnectionBudget(RootlessNetwork::limit, () -> PortRelay.byUser(hostSockets, 0));
    }

    /** A connection takes two file descriptors, and there are three budgets. */
    private static long limit() {
        return Math.min(MAX_CONNECTIONS, ConnectionBudget.fileLimit() / 10)
                * ConnectionBudget.CONNECTION_BYTES;
    }

    /** Returns once the host's ports are imported, so that the cluster sees which are taken. */
    static RootlessNetwork start(Uplink uplink, Consumer<String> log)
            throws IOException, InterruptedException {
        var network = new RootlessNetwork(uplink, log);
        network.followHost();
        if (!uplink.isUp()) {
            uplink.start();
        }
        network.syncing.start();
        return network;
    }

    private void syncPeriodically() {
        try {
            boolean wasUp = true;
            for (int sync = 1; ; sync++) {
                Thread.sleep(SYNC_PERIOD);
                attempt(this::followHost);
                if (!uplink.isUp() && (wasUp || sync % SYNCS_PER_UPLINK_RETRY == 0)) {
                    attempt(uplink::start);
                }
                wasUp = uplink.isUp();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private void attempt(Step step) throws InterruptedException {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            log.accept("failed to connect the cluster to the host's network: " + e);
        }
    }

    private void followHost() throws IOException {
        Uplink.recordLowestPort();
        importPorts();
        RootlessFiles.syncRunDirectory();
    }

    private synchronized void importPorts() throws IOException {
        var servers = hostSockets.listeners();
        published.values().forEach(own -> servers.remove(own.listener()));
        servers.removeIf(each -> each.protocol().equals("tcp") && reserved.contains(each.port()));
        importer.sync(servers, host.call(RootlessNetwork::hostAddress).orElse(null));
    }

    private static Optional<InetAddress> hostAddress() throws SocketException {
        for (var device : NetworkInterface.networkInterfaces().toList()) {
            var address =
                    device.inetAddresses()
                            .filter(each ->
                                    each instanceof Inet4Address && !each.isLoopbackAddress())
                            .findFirst();
            if (address.isPresent() && device.isUp()) {
                return address;
            }
        }
        return Optional.empty();
    }

    private synchronized List<String> reserve(List<String> ports) throws IOException {
        reserved = ports.stream().map(Integer::valueOf).collect(Collectors.toSet());
        importPorts();
        return List.of();
    }

    /** Returns a handler that adds the requests of {@link SupervisorClient} for ports. */
    ControlServer.Handler serving(ControlServer.Handler others) {
        return (request, progress) ->
                switch (request.getFirst()) {
                    case "publish" ->
                            publish(
                                    request.get(1),
                                    request.get(2),
                                    address(request.subList(3, 5)),
                                    address(request.subList(5, 7)),
                                    PortRelay.admitting(request.subList(7, request.size())));
                    case "reserve" -> reserve(request.subList(1, request.size()));
                    case "unpublish" -> unpublish(request.get(1));
                    case "published" -> keys();
                    default -> others.handle(request, progress);
                };
    }

    private static InetSocketAddress address(List<String> fields) {
        return new InetSocketAddress(
                InetAddress.ofLiteral(fields.getFirst()), Integer.parseInt(fields.getLast()));
    }

    private synchronized List<String> publish(
            String key,
            String protocol,
            InetSocketAddress port,
            InetSocketAddress target,
            Predicate<InetAddress> admits)
            throws IOException {
        var listener =
                new Listener(protocol.toLowerCase(Locale.ROOT), port.getAddress(), port.getPort());
        var current = published.get(key);
        if (current == null || !current.listener().equals(listener)) {
            unpublish(key);
            var relay = key.equals(SupervisorClient.API_KEY) ? api : services;
            try {
                if (relay == api) {
                    apiOnIpv6.close();
                    apiOnIpv6 = Ipv6LoopbackReservation.of(port.getPort());
                }
                published.put(
                        key,
                        new PublishedPort(
                                listener, relay.forward(protocol, port, target, null, admits)));
            } catch (BindException e) {
                throw new IOException(
                        port.getPort() < Rootless.lowestPort()
                                ? "only root may listen on it"
                                : "another program uses it",
                        e);
            }
        }
        return List.of();
    }

    private synchronized List<String> unpublish(String key) throws IOException {
        var port = published.remove(key);
        if (port != null) {
            port.relay().close();
        }
        return List.of();
    }

    private synchronized List<String> keys() {
        return List.copyOf(published.keySet());
    }

    /** Frees the ports before the data directory's lock is released. The uplink keeps running. */
    @Override
    public void close() throws IOException {
        syncing.interrupt();
        for (var key : keys()) {
            unpublish(key);
        }
        synchronized (this) {
            apiOnIpv6.close();
            importer.sync(List.of(), null);
        }
    }
}
