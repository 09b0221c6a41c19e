package dev.kaptan.network.dns;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.service.DeferredBind;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * The DNS server of a host's Pods. It listens on loopback and on the Pod bridge, where the service
 * proxy sends the queries for the cluster's DNS Service.
 */
public final class NodeDns implements AutoCloseable {

    private final DnsListener port;
    private volatile @Nullable DeferredBind bridge;

    private NodeDns(DnsListener port) {
        this.port = port;
    }

    /**
     * Starts the server. Until the Service cache has synced, cluster names get SERVFAIL and clients
     * retry.
     *
     * @param domain the cluster domain, such as {@code cluster.local}
     * @param resolvConf the file that lists the upstream servers for all other names
     */
    public static NodeDns start(SharedInformers informers, String domain, Path resolvConf)
            throws IOException {
        var zone = new ClusterZone(domain, new InformerServiceLookup(informers));
        var others =
                new CachingResolver(
                        new ConcurrencyLimitedResolver(new ResolvConfResolver(resolvConf)),
                        InstantSource.system());
        return new NodeDns(DnsListener.open(new DnsResponder(zone, others)));
    }

    /** Also listens on the same port of this IP address, as soon as the host has that address. */
    public void listenAt(String address) {
        bridge = DeferredBind.start(new InetSocketAddress(address, port()), port::copyAt);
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
