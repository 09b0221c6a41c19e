package dev.kaptan.network.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.gateway.Hostnames;
import dev.kaptan.network.http.HostCertificates;
import dev.kaptan.network.http.Identity;
import dev.kaptan.network.http.LocalPorts;
import dev.kaptan.network.http.ProxyServer;
import dev.kaptan.network.http.Router;
import dev.kaptan.network.proxy.HostServer;
import dev.kaptan.network.proxy.ServiceProxy;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** The ports of one Gateway on this host. Not thread-safe. */
final class OpenGateway {

    private static final Logger LOG = LoggerFactory.getLogger(OpenGateway.class);

    /**
     * What a port serves.
     *
     * @param identities by the hosts of listeners; null for plain HTTP
     */
    record Content(Router router, @Nullable Map<String, Identity> identities) {

        boolean secure() {
            return identities != null;
        }
    }

    private static final class Port {
        private int local;
        private volatile Content content;

        Port(Content content) {
            this.content = content;
        }

        Map<String, Identity> identities() {
            var identities = content.identities();
            return identities == null ? Map.of() : identities;
        }
    }

    private final ObjectKey service;
    private final ProxyServer server;
    private final ServiceProxy entrance;
    private final Map<Integer, Port> ports = new HashMap<>();
    private List<String> addresses = List.of();

    /**
     * @param service whose packets are led here
     */
    OpenGateway(ObjectKey service, ProxyServer server, ServiceProxy entrance) {
        this.service = service;
        this.server = server;
        this.entrance = entrance;
    }

    /**
     * @param wanted by port of the Gateway
     */
    void update(Map<Integer, Content> wanted) {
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
            addresses = LocalPorts.addresses(addresses.isEmpty() ? ports.keySet() : added);
            lead();
        }
    }

    private Port open(Content content) {
        var port = new Port(content);
        port.local =
                server.open(
                        request -> port.content.router().find(request),
                        content.secure()
                                ? new HostCertificates(port::identities, Hostnames::namesOf)
                                : null);
        return port;
    }

    private void lead() {
        var locals = new HashMap<Integer, Integer>();
        ports.forEach((number, port) -> locals.put(number, port.local));
        entrance.serve(service, new HostServer(locals, addresses));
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
