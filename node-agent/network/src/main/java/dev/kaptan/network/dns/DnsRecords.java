package dev.kaptan.network.dns;

import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts between text, addresses, DNS names and records. */
final class DnsRecords {

    /** The TTL of the server's own records in seconds, as in kubeadm's Corefile. */
    static final long TTL = 30;

    /** Excludes the short and scoped forms that {@link InetAddress#ofLiteral} also accepts. */
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(0|[1-9]\\d{0,2})(\\.(0|[1-9]\\d{0,2})){3}|[\\da-fA-F]*:[\\da-fA-F:]*");

    /** The labels of a whole address in in-addr.arpa and in ip6.arpa, including the root. */
    private static final int IPV4_REVERSE_LABELS = 7;

    private static final int IPV6_REVERSE_LABELS = 35;

    private DnsRecords() {}

    /**
     * Parses a name, with or without the final dot.
     *
     * @throws IllegalArgumentException if it is not valid in DNS
     */
    static Name name(String text) {
        try {
            return Name.fromString(text, Name.root);
        } catch (TextParseException e) {
            throw new IllegalArgumentException(text + " is not a DNS name", e);
        }
    }

    /** Returns null if the text is not an IP address. */
    static @Nullable InetAddress parseAddress(String text) {
        try {
            return ADDRESS.matcher(text).matches() ? InetAddress.ofLiteral(text) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns a Service's cluster IP of each family; none if it is headless. */
    static List<InetAddress> clusterIps(Service service) {
        var spec = service.getSpec();
        return Stream.concat(
                        Stream.ofNullable(spec.getClusterIP()),
                        spec.getClusterIPs().stream().skip(1))
                .map(DnsRecords::parseAddress)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the address that a reverse name stands for, or null for any other name. */
    static @Nullable InetAddress addressOfReverse(Name name) {
        if (name.labels() != IPV4_REVERSE_LABELS && name.labels() != IPV6_REVERSE_LABELS) {
            return null;
        }
        try {
            var address = ReverseMap.fromName(name);
            return ReverseMap.fromAddress(address).equals(name) ? address : null;
        } catch (UnknownHostException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the A or AAAA record of an address. */
    static Record address(Name name, InetAddress address) {
        return address instanceof Inet4Address
                ? new ARecord(name, DClass.IN, TTL, address)
                : new AAAARecord(name, DClass.IN, TTL, address);
    }

    static boolean isAddress(Record record) {
        return record.getType() == Type.A || record.getType() == Type.AAAA;
    }
}
