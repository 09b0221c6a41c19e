package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.List;

/**
 * Keeps the host's traffic to Pods out of a VPN that uses policy routing, whose rules outrank even
 * the most specific route of the main table (ADR 81).
 */
final class PodRouteGuard {

    private static final Logger LOG = LoggerFactory.getLogger(PodRouteGuard.class);
    private static final int ANY_PORT = 9;

    private final PrivilegedHostAccess host;
    private final String network;
    private volatile @Nullable String localRange;

    /** Whether packets were still diverted after the rule was added. */
    private volatile boolean ruleFailed;

    PodRouteGuard(PrivilegedHostAccess host, String network) {
        this.host = host;
        this.network = network;
    }

    /**
     * Returns the source address that the kernel chooses for the end of a range, or null if there
     * is no route. It needs no privileges and sends no packet.
     */
    static @Nullable String sourceFor(String network) {
        var target = IpAddress.parse(IpAddresses.last(network)).plus(BigInteger.valueOf(-1));
        try (var channel =
                DatagramChannel.open(
                        target.family()
                                .select(
                                        StandardProtocolFamily.INET,
                                        StandardProtocolFamily.INET6))) {
            channel.connect(new InetSocketAddress(target.toInetAddress(), ANY_PORT));
            return IpAddress.of(((InetSocketAddress) channel.getLocalAddress()).getAddress())
                    .toString();
        } catch (IOException unreachable) {
            return null;
        }
    }

    /**
     * Sets the ranges behind this host's bridges. The rest of the network may be on other nodes.
     */
    void setLocalRanges(List<IpPrefix> ranges) {
        localRange =
                ranges.stream()
                        .filter(IpPrefix.parse(network)::contains)
                        .map(IpPrefix::toString)
                        .findFirst()
                        .orElse(null);
    }

    /** Returns whether {@link #ensure} has work to do. Cheap if not. */
    boolean isOutdated() {
        return isDiverted() != ruleFailed;
    }

    private boolean isDiverted() {
        var range = localRange;
        var bridge = ProxySettings.bridgeAddress(network);
        return range != null
                && !bridge.equals(sourceFor(range))
                && InterfaceAddresses.allOrEmpty(IpFamily.of(bridge)).contains(bridge);
    }

    /** Adds a routing rule if packets to Pods do not reach the Pod bridge. */
    void ensure() throws InterruptedException {
        if (!isDiverted()) {
            ruleFailed = false;
            return;
        }
        remove();
        rule("add"); // without a priority, the kernel puts it before all others
        ruleFailed = isDiverted();
        if (ruleFailed) {
            LOG.warn(
                    "another route, such as a VPN's, covers the Pod CIDR {}: disconnect it, or"
                            + " recreate the cluster with another --pod-cidr",
                    network);
        } else {
            LOG.info("added a routing rule that keeps {} on the Pod bridge", network);
        }
    }

    void remove() throws InterruptedException {
        rule("delete");
    }

    private void rule(String action) throws InterruptedException {
        host.run(
                List.of(
                        "ip",
                        IpFamily.of(network).select("-4", "-6"),
                        "rule",
                        action,
                        "to",
                        network,
                        "lookup",
                        "main"));
    }
}
