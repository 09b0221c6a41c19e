package dev.kaptan.network.dns;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.SharedInformers;

import io.fabric8.kubernetes.api.model.Node;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;

/** Resolves the names of Nodes to their internal addresses, as kind and k3s do. */
final class NodeHosts {

    /** How long after the first query others wait for the Nodes. Then they are forwarded. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(2);

    private final Supplier<SharedInformers> clusterWide;
    private @Nullable Informer<Node> informer;
    private volatile long syncDeadline;

    /**
     * @param clusterWide informers that may read Nodes, requested on first use
     */
    NodeHosts(Supplier<SharedInformers> clusterWide) {
        this.clusterWide = clusterWide;
    }

    /** Returns null if no Node with an address has the name. */
    @Nullable ResolvedRecords resolve(Name name, int type) {
        var node = nodes().store().get(null, name.toString(true).toLowerCase(Locale.ROOT));
        if (node == null || node.getStatus() == null) {
            return null;
        }
        var records =
                node.getStatus().getAddresses().stream()
                        .filter(address -> "InternalIP".equals(address.getType()))
                        .map(address -> DnsRecords.parseAddress(address.getAddress()))
                        .filter(Objects::nonNull)
                        .map(address -> DnsRecords.address(name, address))
                        .toList();
        return records.isEmpty()
                ? null
                : ResolvedRecords.of(
                        records.stream().filter(each -> each.getType() == type).toList());
    }

    private Informer<Node> nodes() {
        var nodes = informer();
        try {
            if (!nodes.synced()) {
                nodes.awaitSync(Duration.ofNanos(syncDeadline - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return nodes;
    }

    private synchronized Informer<Node> informer() {
        if (informer == null) {
            informer = clusterWide.get().of(Node.class);
            syncDeadline = System.nanoTime() + SYNC_TIMEOUT.toNanos();
        }
        return informer;
    }
}
