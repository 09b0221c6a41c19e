package dev.kaptan.standalone.ports;

import dev.kaptan.linux.NamespaceSockets;
import dev.kaptan.service.http.ConnectionBudget;
import dev.kaptan.standalone.platform.relay.PortRelay;

import org.apache.commons.io.IOUtils;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Publishes the ports of a cluster on the host's own network, from this process. */
final class RelayForwarders implements PortForwarders {
    private final NamespaceSockets sockets = NamespaceSockets.ofThisThread();
    private final PortRelay relay = new PortRelay(sockets, sockets, ConnectionBudget.PROCESS);
    private final Map<String, Closeable> open = new HashMap<>();

    RelayForwarders() throws IOException {}

    @Override
    public Map<String, String> running() {
        return open.keySet().stream().collect(Collectors.toMap(key -> key, key -> key));
    }

    @Override
    public void start(PortForward forward) throws PortRefusedException {
        var port =
                new InetSocketAddress(
                        InetAddress.ofLiteral(forward.hostAddress()), forward.hostPort());
        var target =
                new InetSocketAddress(
                        InetAddress.ofLiteral(forward.clusterIp()), forward.servicePort());
        try {
            open.put(
                    forward.key(),
                    relay.forward(
                            forward.protocol(),
                            port,
                            target,
                            null,
                            PortRelay.admitting(forward.sourceRanges())));
        } catch (IOException e) {
            throw new PortRefusedException(e);
        }
    }

    @Override
    public void remove(String id) {
        IOUtils.closeQuietly(open.remove(id));
    }

    @Override
    public void close() {
        open.values().forEach(IOUtils::closeQuietly);
        sockets.close();
    }
}
