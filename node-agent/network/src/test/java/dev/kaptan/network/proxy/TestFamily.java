package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;

import java.net.InetAddress;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a test that is written with IPv4 addresses on either family. For IPv6, {@code a.b.c.d}
 * stands for {@code fd00:a:b:c::d}, so a /24 becomes a /64.
 */
public enum TestFamily {
    IPV4,
    IPV6;

    private static final Pattern DOTTED =
            Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)(?:/(\\d+))?");

    public IpFamily ipFamily() {
        return IpFamily.valueOf(name());
    }

    /** Translates the addresses, CIDRs and kernel settings in a text. */
    public String of(String text) {
        return this == IPV4
                ? text
                : DOTTED.matcher(text.replace("127.0.0.1", "::1"))
                        .replaceAll(TestFamily::ipv6)
                        .replace("IPv4", "IPv6")
                        .replace("ipv4.ip_forward", "ipv6.conf.all.forwarding")
                        .replace("ipv4.icmp_ratelimit", "ipv6.icmp.ratelimit");
    }

    @SuppressWarnings("unchecked")
    public <T extends HasMetadata> T of(T object) {
        return this == IPV4
                ? object
                : (T) Serialization.unmarshal(of(Serialization.asJson(object)), object.getClass());
    }

    ProxySettings of(ProxySettings settings) {
        var dns = settings.dns();
        var balancers = settings.balancerNetwork();
        return new ProxySettings(
                settings.table(),
                of(settings.podNetwork()),
                of(settings.serviceNetwork()),
                balancers == null ? null : of(balancers),
                settings.nodes(),
                dns == null ? null : new ProxySettings.HostDns(of(dns.address()), dns.port()),
                settings.externalTraffic(),
                settings.rewritesPackets(),
                settings.dualStack(),
                null);
    }

    private static String ipv6(MatchResult match) {
        var octets = Stream.of(1, 2, 3, 4).map(match::group).map(Integer::valueOf).toArray();
        var address = IpAddress.canonical("fd00:%x:%x:%x::%x".formatted(octets));
        if (match.group(5) == null) {
            return address;
        }
        int prefix = Integer.parseInt(match.group(5));
        return address
                + "/"
                + (prefix == 0
                        ? 0
                        : prefix > 24 ? prefix + 96 : 16 + prefix + 8 * Math.ceilDiv(prefix, 8));
    }

    /** Returns the IPv4 address that an address stands for. */
    static String original(InetAddress address) {
        byte[] bytes = address.getAddress();
        if (bytes.length == 4) {
            return address.getHostAddress();
        }
        return address.isLoopbackAddress()
                ? "127.0.0.1"
                : "%d.%d.%d.%d"
                        .formatted(bytes[3] & 255, bytes[5] & 255, bytes[7] & 255, bytes[15] & 255);
    }
}
