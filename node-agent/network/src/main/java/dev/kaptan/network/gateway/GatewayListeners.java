package dev.kaptan.network.gateway;

import static java.util.Objects.requireNonNull;

import dev.kaptan.client.gateway.HostnameMatcher;
import dev.kaptan.network.http.BackendSelector;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.HttpRouter;
import dev.kaptan.network.http.LocalhostPortChecker;
import dev.kaptan.network.http.SniKeyManager;
import dev.kaptan.network.http.TlsCertificate;
import dev.kaptan.network.passthrough.ServerNameRouter;
import dev.kaptan.network.passthrough.TlsPassthroughServer;
import dev.kaptan.network.proxy.HostProxyEndpoint;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.plugin.cache.ObjectKey;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** The open ports of one Gateway on this host. Not thread-safe. */
final class GatewayListeners {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayListeners.class);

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

        record Passthrough(ServerNameRouter router) implements PortConfig {}
    }

    /** A listening port, whose configuration can be replaced by one of the same type. */
    private record OpenPort(int local, AtomicReference<PortConfig> config, Runnable closer) {}

    private final ObjectKey service;
    private final HttpProxyServer server;
    private final BackendSelector passthroughBackends;
    private final ServiceProxy serviceProxy;
    private final Map<Integer, OpenPort> ports = new HashMap<>();
    private List<String> addresses = List.of();

    /**
     * Creates the listeners of a Gateway.
     *
     * @param service the Gateway's Service, whose traffic is routed to the listeners
     * @param passthroughBackends selects the Pods for connections that are not decrypted
     */
    GatewayListeners(
            ObjectKey service,
            HttpProxyServer server,
            BackendSelector passthroughBackends,
            ServiceProxy serviceProxy) {
        this.passthroughBackends = passthroughBackends;
        this.service = service;
        this.server = server;
        this.serviceProxy = serviceProxy;
    }

    /**
     * Opens, updates and closes ports to match the desired configuration, keyed by Gateway port.
     */
    void update(Map<Integer, PortConfig> desired) {
        var changed = new HashSet<Integer>();
        for (var number : List.copyOf(ports.keySet())) {
            var port = ports.get(number);
            var portConfig = desired.get(number);
            if (port != null
                    && (portConfig == null
                            || !portConfig.getClass().isInstance(port.config().get()))) {
                port.closer().run();
                ports.remove(number);
                changed.add(number);
            }
        }
        var added = new HashSet<Integer>();
        desired.forEach((number, portConfig) -> {
            var port = ports.get(number);
            if (port == null) {
                ports.put(number, open(portConfig));
                added.add(number);
            } else {
                port.config().set(portConfig);
            }
        });
        if (!changed.isEmpty() || !added.isEmpty()) {
            added.removeAll(changed); // this Gateway already listens on them
            addresses =
                    LocalhostPortChecker.addresses(addresses.isEmpty() ? ports.keySet() : added);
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
            case PortConfig.Passthrough _ -> openPassthrough(config);
        };
    }

    private OpenPort openHttp(
            AtomicReference<PortConfig> config,
            HttpRouter router,
            @Nullable SniKeyManager certificates) {
        int local = server.open(router, certificates);
        return new OpenPort(local, config, () -> server.close(local));
    }

    private OpenPort openPassthrough(AtomicReference<PortConfig> config) {
        var relay =
                new TlsPassthroughServer(
                        name -> current(config, PortConfig.Passthrough.class).router().route(name),
                        passthroughBackends,
                        serviceProxy.bridgeAddress());
        return new OpenPort(relay.port(), config, relay::close);
    }

    private static <T extends PortConfig> T current(
            AtomicReference<PortConfig> config, Class<T> type) {
        return type.cast(requireNonNull(config.get()));
    }

    private void registerWithServiceProxy() {
        var locals = new HashMap<Integer, Integer>();
        ports.forEach((number, port) -> locals.put(number, port.local()));
        serviceProxy.serve(service, new HostProxyEndpoint(locals, addresses));
        LOG.info(
                "{} is served at ports {}{}",
                service,
                ports.keySet(),
                addresses.isEmpty() ? "" : ", also on localhost");
    }

    void close() {
        serviceProxy.serve(service, null);
        ports.values().forEach(port -> port.closer().run());
        ports.clear();
    }
}
