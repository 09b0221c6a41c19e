package dev.kaptan.network.gateway;

import static java.util.Objects.requireNonNull;

import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.HttpRouter;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.network.http.SniKeyManager;
import dev.kaptan.network.http.StreamRouter;
import dev.kaptan.network.http.TlsCertificate;
import dev.kaptan.network.proxy.HostProxyEndpoint;
import dev.kaptan.network.proxy.HostProxyRegistry;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.HostnameMatcher;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The open ports of one Gateway on this host. Not thread-safe. */
final class GatewayListeners {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayListeners.class);

    /** A port of the Gateway. TCP and UDP listeners can share a number. */
    record Port(int number, boolean udp) {
        @Override
        public String toString() {
            return udp ? number + "/UDP" : Integer.toString(number);
        }
    }

    /** What a port serves. */
    sealed interface PortConfig {
        record Http(HttpRouter router) implements PortConfig {}

        /**
         * @param identities the certificates by listener hostname
         * @param hostnames those of all listeners, also without a usable certificate
         */
        record Https(
                HttpRouter router, Map<String, TlsCertificate> identities, Set<String> hostnames)
                implements PortConfig {
            /**
             * Returns the hostname of the listener for a server name. No other's certificate may be
             * served.
             */
            List<String> listenerOf(String serverName) {
                return HostnameMatcher.patternsMatching(serverName).stream()
                        .filter(hostnames::contains)
                        .limit(1)
                        .toList();
            }
        }

        record Passthrough(StreamRouter router) implements PortConfig {}

        record Tcp(StreamRouter router) implements PortConfig {}

        record Udp(StreamRouter router) implements PortConfig {}
    }

    /** A listening port, whose configuration can be replaced by one of the same type. */
    private record OpenPort(int local, AtomicReference<PortConfig> config, Runnable closer) {}

    private final ObjectKey service;
    private final HttpProxyServer server;

    private final HostProxyRegistry serviceProxy;
    private final Map<Port, OpenPort> ports = new HashMap<>();

    /**
     * Creates the listeners of a Gateway.
     *
     * @param service the Gateway's Service, whose traffic is routed to the listeners
     */
    GatewayListeners(ObjectKey service, HttpProxyServer server, HostProxyRegistry serviceProxy) {

        this.service = service;
        this.server = server;
        this.serviceProxy = serviceProxy;
    }

    /**
     * Opens, updates and closes ports to match the desired configuration, keyed by Gateway port.
     */
    void update(Map<Port, PortConfig> desired) {
        var before = Map.copyOf(ports);
        for (var number : List.copyOf(ports.keySet())) {
            var port = ports.get(number);
            var portConfig = desired.get(number);
            if (port != null
                    && (portConfig == null
                            || !portConfig.getClass().isInstance(port.config().get()))) {
                port.closer().run();
                ports.remove(number);
            }
        }
        desired.forEach((number, portConfig) -> {
            var port = ports.get(number);
            if (port == null) {
                ports.put(number, open(portConfig));
            } else {
                port.config().set(portConfig);
            }
        });
        if (!ports.equals(before)) {
            registerWithServiceProxy();
        }
    }

    private OpenPort open(PortConfig first) {
        var config = new AtomicReference<>(first);
        return switch (first) {
            case PortConfig.Http _ ->
                    openHttp(
                            config,
                            request ->
                                    current(config, PortConfig.Http.class).router().route(request),
                            null);
            case PortConfig.Https _ ->
                    openHttp(
                            config,
                            request ->
                                    current(config, PortConfig.Https.class).router().route(request),
                            new SniKeyManager(
                                    () -> current(config, PortConfig.Https.class).identities(),
                                    name ->
                                            current(config, PortConfig.Https.class)
                                                    .listenerOf(name)));
            case PortConfig.Passthrough _ ->
                    tcp(
                            config,
                            server.openPassthrough(
                                    following(() ->
                                            current(config, PortConfig.Passthrough.class)
                                                    .router())));
            case PortConfig.Tcp _ ->
                    tcp(
                            config,
                            server.openTcp(
                                    following(
                                            () -> current(config, PortConfig.Tcp.class).router())));
            case PortConfig.Udp _ -> {
                int local =
                        server.openUdp(
                                following(() -> current(config, PortConfig.Udp.class).router()));
                yield new OpenPort(local, config, () -> server.closeUdp(local));
            }
        };
    }

    private OpenPort openHttp(
            AtomicReference<PortConfig> config,
            HttpRouter router,
            @Nullable SniKeyManager certificates) {
        return tcp(config, server.open(router, certificates));
    }

    private OpenPort tcp(AtomicReference<PortConfig> config, int local) {
        return new OpenPort(local, config, () -> server.close(local));
    }

    private static StreamRouter following(Supplier<StreamRouter> current) {
        return new StreamRouter() {
            @Override
            public @Nullable ServiceBackend route(String serverName, InetAddress client) {
                return current.get().route(serverName, client);
            }

            @Override
            public boolean keeps(ServiceBackend backend) {
                return current.get().keeps(backend);
            }
        };
    }

    private static <T extends PortConfig> T current(
            AtomicReference<PortConfig> config, Class<T> type) {
        return type.cast(requireNonNull(config.get()));
    }

    private void registerWithServiceProxy() {
        var tcp = new HashMap<Integer, Integer>();
        var udp = new HashMap<Integer, Integer>();
        ports.forEach((port, open) -> (port.udp() ? udp : tcp).put(port.number(), open.local()));
        serviceProxy.serve(service, new HostProxyEndpoint(tcp, udp));
        LOG.info("{} is served at ports {}", service, ports.keySet());
    }

    void close() {
        serviceProxy.serve(service, null);
        ports.values().forEach(port -> port.closer().run());
        ports.clear();
    }
}
