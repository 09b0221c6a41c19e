package dev.kaptan.network.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.gateway.Hostnames;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.HttpRouter;
import dev.kaptan.network.http.LocalhostPorts;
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

/** The ports of one Gateway on this host. Not thread-safe. */
final class GatewayListeners {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayListeners.class);

    /**
     * What a port serves.
     *
     * @param identities by the hosts of listeners; null for plain HTTP
     */
    record PortConfig(HttpRouter router, @Nullable Map<String, TlsCertificate> identities) {

        boolean secure() {
            return identities != null;
        }
    }

    private static final class OpenPort {
        private int local;
        private volatile PortConfig content;

        OpenPort(PortConfig content) {
            this.content = content;
        }

        Map<String, TlsCertificate> identities() {
            var identities = content.identities();
            return identities == null ? Map.of() : identities;
        }
    }

    private final ObjectKey service;
    private final HttpProxyServer server;
    private final ServiceProxy entrance;
    private final Map<Integer, OpenPort> ports = new HashMap<>();
    private List<String> addresses = List.of();

    /**
     * @param service whose packets are led here
     */
    GatewayListeners(ObjectKey service, HttpProxyServer server, ServiceProxy entrance) {
        this.service = service;
        this.server = server;
        this.entrance = entrance;
    }

    /**
     * @param wanted by port of the Gateway
     */
    void update(Map<Integer, PortConfig> wanted) {
        var changed = new HashSet<Integer>();
        for (var number : List.copyOf(ports.keySet())) {
            var port = ports.get(number);
            var content = wanted.get(number);
            if (port != null && (content == null || content.secure() != port.content.secure())) {
                server.close(port.local);
                ports.remove(number);
                changed.add(number);
            }
        }
        var added = new HashSet<Integer>();
        wanted.forEach((number, content) -> {
            var port = ports.get(number);
            if (port == null) {
                ports.put(number, open(content));
                added.add(number);
            } else {
                port.content = content;
            }
        });
        if (!changed.isEmpty() || !added.isEmpty()) {
            added.removeAll(changed); // it answers there already
            addresses = LocalhostPorts.addresses(addresses.isEmpty() ? ports.keySet() : added);
            lead();
        }
    }

    private OpenPort open(PortConfig content) {
        var port = new OpenPort(content);
        port.local =
                server.open(
                        request -> port.content.router().find(request),
                        content.secure()
                                ? new SniKeyManager(port::identities, Hostnames::namesOf)
                                : null);
        return port;
    }

    private void lead() {
        var locals = new HashMap<Integer, Integer>();
        ports.forEach((number, port) -> locals.put(number, port.local));
        entrance.serve(service, new HostProxyEndpoint(locals, addresses));
        LOG.info(
                "{} is served at ports {}{}",
                service,
                ports.keySet(),
                addresses.isEmpty() ? "" : ", at localhost too");
    }

    void close() {
        entrance.serve(service, null);
        ports.values().forEach(port -> server.close(port.local));
        ports.clear();
    }
}
