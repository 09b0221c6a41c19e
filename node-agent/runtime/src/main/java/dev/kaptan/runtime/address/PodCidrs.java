package dev.kaptan.runtime.address;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Pod CIDRs of a node or a cluster: one for each IP family, the primary one first. */
public record PodCidrs(List<IpPrefix> ranges) {

    public PodCidrs {
        ranges = List.copyOf(ranges);
    }

    /**
     * Parses one CIDR, or one of each family with a comma between them.
     *
     * @throws IllegalArgumentException if they cannot be the subnets of a bridge
     */
    public static PodCidrs parse(String text) {
        Stream.of(text.split(","))
                .map(String::strip)
                .filter(each -> IpFamily.of(each) == IpFamily.IPV4)
                .forEach(IpPrefix::parseSubnet);
        return new PodCidrs(IpPrefix.parseOnePerFamily(text));
    }

    /** Parses the {@code podCIDRs} of a Node, and fails with {@link Kind#NETWORK}. */
    public static PodCidrs ofNode(List<String> podCidrs) {
        try {
            return parse(String.join(",", podCidrs));
        } catch (IllegalArgumentException e) {
            throw ContainerRuntimeException.of(Kind.NETWORK, String.valueOf(e.getMessage()), e);
        }
    }

    public @Nullable IpPrefix of(IpFamily family) {
        return ranges.stream().filter(each -> each.family() == family).findFirst().orElse(null);
    }

    /** Returns the IPv4 range, or fails with {@link Kind#NETWORK}. */
    public IpPrefix requireIpv4() {
        var range = of(IpFamily.IPV4);
        if (range == null) {
            throw ContainerRuntimeException.of(
                    Kind.NETWORK, "this engine needs an IPv4 range beside " + this);
        }
        return range.masked();
    }

    /** Returns whether each of a node's ranges is a part of one of these. */
    public boolean contains(PodCidrs node) {
        return node.ranges.stream()
                .allMatch(part -> ranges.stream().anyMatch(each -> each.contains(part)));
    }

    @Override
    public String toString() {
        return ranges.stream().map(IpPrefix::toString).collect(Collectors.joining(","));
    }
}
