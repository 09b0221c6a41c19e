package dev.kaptan.network.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.gateway.HostnameMatcher;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.HttpRouter;
import dev.kaptan.network.http.LocalhostPortChecker;
import dev.kaptan.network.http.SniKeyManager;
import dev.kaptan.network.http.TlsCertificate;
import dev.kaptan.network.proxy.HostProxyEndpoint;
import dev.kaptan.network.proxy.ServiceProxy;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** The open ports of one Gateway on this host. Not thread-safe. */
final class GatewayListeners {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayListeners.class);

    /**
     * The router and certificates of a port.
     *
     * @param identities the certificates by listener hostname, or null for plain HTTP
     */
    record PortConfig(HttpRouter router, @Nullable Map<String, TlsCertificate> identities) {

        boolean secure() {
            return identities != null;
        }
    }

    private static final class OpenPort {
        private int local;
        private volatile PortConfig portConfig;

        OpenPort(PortConfig portConfig) {
            this.portConfig = portConfig;
        }

        Map<String, TlsCertificate> identities() {
            var identities = portConfig.identities();
            return identities == null ? Map.of() : identities;
        }
    }

    private final ObjectKey service;
    private final HttpProxyServer server;
    private final ServiceProxy serviceProxy;
    private final Map<Integer, OpenPort> ports = new HashMap<>();
    private List<String> addresses = List.of();

    /**
     * Creates the listeners of a Gateway.
     *
     * @param service the Gateway's Service, whose traffic is routed to the listeners
     */
    GatewayListeners(ObjectKey service, HttpProxyServer server, ServiceProxy serviceProxy) {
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
                    && (portConfig == null || portConfig.secure() != port.portConfig.secure())) {
                server.close(port.local);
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
                port.portConfig = portConfig;
            }
        });
        if (!changed.isEmpty() || !added.isEmpty()) {
            added.removeAll(changed); // this Gateway already listens on them
            addresses =
                    LocalhostPortChecker.addresses(addresses.isEmpty() ? ports.keySet() : added);
            registerWithServiceProxy();
        }
    }

    private OpenPort open(PortConfig portConfig) {
        var port = new OpenPort(portConfig);
        port.local =
                server.open(
                        request -> port.portConfig.router().route(request),
                        portConfig.secure()
                                ? new SniKeyManager(
                                        port::identities, HostnameMatcher::patternsMatching)
                                : null);
        return port;
    }

    private void registerWithServiceProxy() {
        var locals = new HashMap<Integer, Integer>();
        ports.forEach((number, port) -> locals.put(number, port.local));
        serviceProxy.serve(service, new HostProxyEndpoint(locals, addresses));
        LOG.info(
                "{} is served at ports {}{}",
                service,
                ports.keySet(),
                addresses.isEmpty() ? "" : ", also on localhost");
    }

    void close() {
        serviceProxy.serve(service, null);
        ports.values().forEach(port -> server.close(port.local));
        ports.clear();
    }
}
