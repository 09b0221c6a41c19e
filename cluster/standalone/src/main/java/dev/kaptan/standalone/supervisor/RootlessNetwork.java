package dev.kaptan.standalone.supervisor;

import dev.kaptan.linux.NamespaceSockets;
import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.SocketTable;
import dev.kaptan.linux.SocketTable.Listener;
import dev.kaptan.standalone.control.ControlServer;
import dev.kaptan.standalone.platform.rootless.Uplink;
import dev.kaptan.standalone.relay.HostPortImporter;
import dev.kaptan.standalone.relay.PortRelay;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Connects the network of a cluster without root to its host: it keeps the uplink running,
 * publishes the cluster's ports on the host's loopback, and imports the host's. The supervisor does
 * that because it is the cluster's only process on the host's network.
 */
final class RootlessNetwork implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration SYNC_PERIOD = Duration.ofSeconds(2);
    private static final int SYNCS_PER_UPLINK_RETRY = 5;

    /** The API, the Services and the imported ports each have this limit. */
    private static final int MAX_CONNECTIONS = 2048;

    private record PublishedPort(Listener listener, Closeable relay) {}

    private final Uplink uplink;
    private final Consumer<String> log;
    private final SocketTable hostSockets = SocketTable.ofThisThread();
    private final PortRelay api;
    private final PortRelay services;
    private final HostPortImporter importer;
    private final Map<String, PublishedPort> published = new HashMap<>();
    private final Thread syncing =
            Thread.ofPlatform().daemon().name("rootless-network").unstarted(this::syncPeriodically);

    private RootlessNetwork(Uplink uplink, Consumer<String> log) throws IOException {
        this.uplink = uplink;
        this.log = log;
        var host = NamespaceSockets.ofThisThread();
        var cluster = NamespaceSockets.of(Rootless.NETWORK);
        api = new PortRelay(host, cluster, MAX_CONNECTIONS);
        services = new PortRelay(host, cluster, MAX_CONNECTIONS);
        importer = new HostPortImporter(new PortRelay(cluster, host, MAX_CONNECTIONS));
    }

    /** Returns once the host's ports are imported, so that the cluster sees which are taken. */
    static RootlessNetwork start(Uplink uplink, Consumer<String> log)
            throws IOException, InterruptedException {
        var network = new RootlessNetwork(uplink, log);
        Uplink.recordHost();
        network.importPorts();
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
                try {
                    importPorts();
                    if (!uplink.isUp() && (wasUp || sync % SYNCS_PER_UPLINK_RETRY == 0)) {
                        uplink.start();
                    }
                } catch (IOException | RuntimeException e) {
                    log.accept("failed to connect the cluster to the host's network: " + e);
                }
                wasUp = uplink.isUp();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void importPorts() throws IOException {
        var servers = hostSockets.listeners();
        published.values().forEach(own -> servers.remove(own.listener()));
        importer.sync(servers);
    }

    /** Returns a handler that adds the requests of {@link SupervisorClient} for ports. */
    ControlServer.Handler serving(ControlServer.Handler others) {
        return (request, progress) ->
                switch (request.getFirst()) {
                    case "publish" ->
                            publish(
                                    request.get(1),
                                    request.get(2),
                                    Integer.parseInt(request.get(3)),
                                    new InetSocketAddress(
                                            InetAddress.ofLiteral(request.get(4)),
                                            Integer.parseInt(request.get(5))));
                    case "unpublish" -> unpublish(request.get(1));
                    case "published" -> keys();
                    default -> others.handle(request, progress);
                };
    }

    private synchronized List<String> publish(
            String key, String protocol, int port, InetSocketAddress target) throws IOException {
        var listener = new Listener(protocol.toLowerCase(Locale.ROOT), LOOPBACK, port);
        var current = published.get(key);
        if (current == null || !current.listener().equals(listener)) {
            unpublish(key);
            var relay = key.equals(SupervisorClient.API_KEY) ? api : services;
            try {
                published.put(
                        key,
                        new PublishedPort(
                                listener,
                                relay.forward(
                                        protocol, new InetSocketAddress(LOOPBACK, port), target)));
            } catch (BindException e) {
                throw new IOException(
                        port < Rootless.lowestPort()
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
            importer.sync(List.of());
        }
    }
}
