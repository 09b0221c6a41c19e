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
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Keeps the host's traffic to Pods out of a VPN that uses policy routing, whose rules outrank even
 * the most specific route of the main table (ADR 81).
 */
record PodRouteGuard(PrivilegedHostAccess host, String podNetwork) {

    private static final Logger LOG = LoggerFactory.getLogger(PodRouteGuard.class);
    private static final int ANY_PORT = 9;
    private static final int MAX_NODE_BITS = 16;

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

    private boolean isDiverted() {
        var bridge = ProxySettings.bridgeAddress(podNetwork);
        return InterfaceAddresses.allOrEmpty(IpFamily.of(bridge)).contains(bridge)
                && nodeRanges().map(PodRouteGuard::sourceFor).noneMatch(bridge::equals);
    }

    /** Returns the CIDRs that nodes can have. Those of other hosts do not lead to the bridge. */
    private Stream<String> nodeRanges() {
        var network = IpPrefix.parse(podNetwork);
        int length = Math.max(network.prefix(), network.family().select(24, 64));
        return LongStream.range(0, 1L << Math.min(length - network.prefix(), MAX_NODE_BITS))
                .mapToObj(index -> network.subnet(length, index).toString());
    }

    /** Adds a routing rule if packets to Pods do not reach the Pod bridge. */
    void ensure() throws InterruptedException {
        if (!isDiverted()) {
            return;
        }
        remove();
        rule("add"); // without a priority, the kernel puts it before all others
        if (isDiverted()) {
            LOG.warn(
                    "another route, such as a VPN's, covers the Pod CIDR {}: disconnect it, or"
                            + " recreate the cluster with another --pod-cidr",
                    podNetwork);
        } else {
            LOG.info("added a routing rule that keeps {} on the Pod bridge", podNetwork);
        }
    }

    void remove() throws InterruptedException {
        rule("delete");
    }

    private void rule(String action) throws InterruptedException {
        host.run(
                List.of(
                        "ip",
                        IpFamily.of(podNetwork).select("-4", "-6"),
                        "rule",
                        action,
                        "to",
                        podNetwork,
                        "lookup",
                        "main"));
    }
}
