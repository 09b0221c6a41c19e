package dev.kaptan.runtime.host;

import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.net.Ipv6Ranges;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The address ranges that this host already uses, and those that remain for a cluster (ADR 81).
 *
 * @param routes the destinations of the host's routes; a range may lie inside a wider one, such as
 *     a VPN's
 * @param reserved what no range may overlap, such as the host's addresses
 * @param ipv6Routes what the derived IPv6 ranges may not contain; empty for an IPv4 cluster
 */
public record HostNetworks(
        List<IpPrefix> routes, List<IpPrefix> reserved, List<IpPrefix> ipv6Routes) {

    /** The Pod CIDRs to try. Docker takes its networks from the lower end of 172.16.0.0/12. */
    public static final List<IpPrefix> POD_CANDIDATES =
            Stream.concat(
                            IntStream.rangeClosed(244, 254).mapToObj("10.%d.0.0/16"::formatted),
                            IntStream.of(30, 31, 23, 22).mapToObj("172.%d.0.0/16"::formatted))
                    .map(IpPrefix::parseSubnet)
                    .toList();

    /** The ranges to try for the network between the nodes of one host. */
    public static final List<IpPrefix> NODE_CANDIDATES =
            Stream.of("10.243.", "172.21.", "192.168.")
                    .flatMap(start -> IntStream.range(200, 216).mapToObj(i -> start + i + ".0/24"))
                    .map(IpPrefix::parseSubnet)
                    .toList();

    /** The ranges to try for a Service CIDR and its load balancer range together. */
    public static final List<IpPrefix> SERVICE_CANDIDATES =
            Stream.concat(
                            IntStream.range(48, 64).mapToObj(i -> "10." + 2 * i + ".0.0/15"),
                            Stream.of("172.28.0.0/15", "172.26.0.0/15", "172.24.0.0/15"))
                    .map(IpPrefix::parseSubnet)
                    .toList();

    public HostNetworks {
        routes = List.copyOf(routes);
        reserved = List.copyOf(reserved);
        ipv6Routes = List.copyOf(ipv6Routes);
    }

    public HostNetworks(List<IpPrefix> routes, List<IpPrefix> reserved) {
        this(routes, reserved, List.of());
    }

    public static HostNetworks read() throws IOException {
        return new HostNetworks(KernelRouteReader.read(), addresses());
    }

    private static List<IpPrefix> addresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(Inet4Address.class::isInstance)
                    .map(each -> new IpPrefix(IpAddress.parseIpv4(each.getHostAddress()), 32))
                    .toList();
        } catch (SocketException noInterfaces) {
            return List.of();
        }
    }

    /** Also reads the host's IPv6 routes, if a cluster of that family has IPv6 ranges. */
    public HostNetworks forFamily(ClusterIpFamily family) throws IOException {
        return family == ClusterIpFamily.IPV4
                ? this
                : new HostNetworks(routes, reserved, HostIpv6.CURRENT.routes());
    }

    public HostNetworks reserving(List<IpPrefix> more) {
        return new HostNetworks(
                routes, Stream.concat(reserved.stream(), more.stream()).toList(), ipv6Routes);
    }

    /** Returns the candidates that overlap nothing, and then those inside a wider route. */
    public List<IpPrefix> usable(List<IpPrefix> candidates) {
        var possible = candidates.stream().filter(each -> conflict(each) == null).toList();
        return Stream.concat(
                        possible.stream().filter(each -> routes.stream().noneMatch(each::overlaps)),
                        possible.stream())
                .distinct()
                .toList();
    }

    /** Returns a network or address that the range cannot coexist with, or null. */
    public @Nullable String conflict(IpPrefix range) {
        // The upper half may be a load balancer range, whose IPv6 range is not adjacent.
        var derived =
                Stream.of(range, new IpPrefix(range.last(), range.prefix() + 1).masked())
                        .map(Ipv6Ranges::ofPods);
        return Stream.of(
                        routes.stream().filter(range::contains),
                        reserved.stream().filter(range::overlaps),
                        derived.flatMap(each -> ipv6Routes.stream().filter(each::contains)))
                .flatMap(found -> found.map(Object::toString))
                .findFirst()
                .orElse(null);
    }
}
