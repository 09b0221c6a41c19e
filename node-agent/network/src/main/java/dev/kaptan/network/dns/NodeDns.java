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
     * Starts to answer; until all Services are known, names of the cluster are answered with a
     * failure, after which clients ask again.
     *
     * @param domain that Services are named below, such as {@code cluster.local}
     * @param resolvConf names the servers for everything else
     */
    public static NodeDns start(SharedInformers informers, String domain, Path resolvConf)
            throws IOException {
        var zone = new ClusterZone(domain, new InformerServiceLookup(informers));
        var others =
                new CachingResolver(
                        new ConcurrencyLimitedResolver(new ResolvConfResolver(resolvConf)), InstantSource.system());
        return new NodeDns(DnsListener.open(new DnsResponder(zone, others)));
    }

    /** Also serves at the same port of this IP address, as soon as the host has it. */
    public void listenAt(String address) {
        bridge = DeferredBind.start(new InetSocketAddress(address, port()), port::copyAt);
    }

    /** By UDP and TCP. */
    public int port() {
        return port.number();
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
