package dev.kaptan.network.dns;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.network.event.WarningEventReporter.WarningSink;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.RetryingSocketBinder;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Type;
import org.xbill.DNS.hosts.HostsFileParser;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/**
 * The DNS server for the Pods on this host. It listens on loopback and on the Pod bridge. The
 * service proxy routes traffic for the cluster DNS Service to the bridge address.
 */
public final class NodeDnsServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeDnsServer.class);

    /**
     * The settings of the server.
     *
     * @param domain the cluster domain, such as {@code cluster.local}
     * @param bridgeAddress the IP address at which Pods reach this server
     * @param hostAddress the default address of {@code host.kaptan.internal}
     * @param resolvConf the file that lists the upstream servers for all other names
     * @param portFile records the port for the next start, because the kernel sends a query that a
     *     client repeats during a restart to the same port; null for any free port
     * @param hosts lines as in hosts(5), where {@code host-gateway} is the host's address
     */
    public record Settings(
            String domain,
            String bridgeAddress,
            String hostAddress,
            Path resolvConf,
            @Nullable Path portFile,
            List<String> hosts) {

        public Settings(
                String domain,
                String bridgeAddress,
                String hostAddress,
                Path resolvConf,
                @Nullable Path portFile) {
            this(domain, bridgeAddress, hostAddress, resolvConf, portFile, List.of());
        }
    }

    private final DnsListener loopback;
    private final String bridgeAddress;
    private volatile @Nullable RetryingSocketBinder bridge;

    private NodeDnsServer(DnsListener loopback, String bridgeAddress) {
        this.loopback = loopback;
        this.bridgeAddress = bridgeAddress;
    }

    /**
     * Starts the server on loopback. Queries wait a few seconds for the informers to sync.
     *
     * @param clusterWide informers that may read Namespaces and Nodes, requested on first use; if
     *     null, a namespace without Services is assumed to exist, and the names of Nodes are
     *     forwarded
     * @param warnings reports an invalid ConfigMap
     */
    public static NodeDnsServer start(
            SharedInformers informers,
            @Nullable Supplier<SharedInformers> clusterWide,
            Settings settings,
            WarningSink warnings)
            throws IOException {
        var responses = new ClusterResponseCache();
        var services = new InformerServiceLookup(informers, clusterWide, responses::clear);
        var zone = new ClusterZone(settings.domain(), services);
        // In a node container, the hosts file has the address of the developer's machine.
        var host =
                new HostsFileParser(settings.resolvConf().resolveSibling("hosts"))
                        .getAddressForHost(DnsConfigWatcher.HOST, Type.A)
                        .filter(address -> !address.isLoopbackAddress())
                        .orElse(InetAddress.ofLiteral(settings.hostAddress()));
        var watcher =
                new DnsConfigWatcher(informers, zone.domain(), host, settings.hosts(), warnings);
        var forwarder = new ForwardingResolver(watcher::config, settings.resolvConf());
        var upstream =
                new CachingResolver(
                        new ConcurrencyLimitedResolver(forwarder), InstantSource.system());
        watcher.start(() -> {
            responses.clear();
            upstream.clear();
        });
        var nodes = clusterWide == null ? null : new NodeHosts(clusterWide);
        var responder =
                new DnsResponder(
                        zone, () -> watcher.config().hosts(), watcher::rules, nodes, upstream);
        var handler = new DnsQueryHandler(responder, responses);
        return new NodeDnsServer(open(handler, settings.portFile()), settings.bridgeAddress());
    }

    private static DnsListener open(DnsQueryHandler handler, @Nullable Path portFile)
            throws IOException {
        int previous = portFile == null ? 0 : readPort(portFile);
        var listener = DnsListener.open(handler, previous, DnsListener.TCP_TIMEOUT);
        if (portFile != null && listener.portNumber() != previous) {
            try {
                DurableFiles.write(portFile, listener.portNumber() + "\n");
            } catch (IOException e) {
                LOG.debug("the DNS port cannot be recorded", e);
            }
        }
        return listener;
    }

    private static int readPort(Path file) {
        try {
            return new InetSocketAddress(Integer.parseInt(Files.readString(file).strip()))
                    .getPort();
        } catch (IOException | IllegalArgumentException e) {
            return 0;
        }
    }

    /** Also listens on the Pod bridge, with the same port, once the host has that address. */
    public void listenOnBridge() {
        bridge =
                RetryingSocketBinder.start(
                        new InetSocketAddress(bridgeAddress, port()), loopback::copyAt);
    }

    /** Returns the port for both UDP and TCP. */
    public int port() {
        return loopback.portNumber();
    }

    @Override
    public void close() throws IOException {
        var second = bridge;
        if (second != null) {
            second.close();
        }
        loopback.close();
    }
}
