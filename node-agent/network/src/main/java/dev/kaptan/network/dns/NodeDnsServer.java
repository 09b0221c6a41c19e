package dev.kaptan.network.dns;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.service.RetryingSocketBinder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * The DNS server for the Pods on this host. It listens on loopback and on the Pod bridge. The
 * service proxy routes traffic for the cluster DNS Service to the bridge address.
 */
public final class NodeDnsServer implements AutoCloseable {

    private final DnsListener port;
    private volatile @Nullable RetryingSocketBinder bridge;

    private NodeDnsServer(DnsListener port) {
        this.port = port;
    }

    /**
     * Starts the server. Until the Service cache has synced, cluster names get SERVFAIL and clients
     * retry.
     *
     * @param domain the cluster domain, such as {@code cluster.local}
     * @param resolvConf the file that lists the upstream servers for all other names
     */
    public static NodeDnsServer start(SharedInformers informers, String domain, Path resolvConf)
            throws IOException {
        var zone = new ClusterZone(domain, new InformerServiceLookup(informers));
        var upstreamResolver =
                new CachingResolver(
                        new ConcurrencyLimitedResolver(new ResolvConfResolver(resolvConf)),
                        InstantSource.system());
        return new NodeDnsServer(DnsListener.open(new DnsResponder(zone, upstreamResolver)));
    }

    /** Also listens on the given IP address, with the same port, once the host has that address. */
    public void listenAt(String address) {
        bridge = RetryingSocketBinder.start(new InetSocketAddress(address, port()), port::copyAt);
    }

    /** Returns the port for both UDP and TCP. */
    public int port() {
        return port.portNumber();
    }

    @Override
    public void close() throws IOException {
        var second = bridge;
        if (second != null) {
            second.close();
        }
        port.close();
    }
}
