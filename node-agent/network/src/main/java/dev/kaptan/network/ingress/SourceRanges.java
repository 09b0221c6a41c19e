package dev.kaptan.network.ingress;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * The client addresses that an Ingress accepts.
 *
 * @param allowed null for all addresses
 * @param denied takes precedence over {@code allowed}
 */
record SourceRanges(@Nullable List<IpPrefix> allowed, List<IpPrefix> denied) {

    static SourceRanges of(NginxAnnotations annotations) {
        var older = annotations.essential("whitelist-source-range", SourceRanges::parse);
        var allowed = annotations.essential("allowlist-source-range", SourceRanges::parse);
        var denied = annotations.essential("denylist-source-range", SourceRanges::parse);
        return new SourceRanges(
                allowed == null ? older : allowed, requireNonNullElse(denied, List.of()));
    }

    static List<IpPrefix> parse(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).map(SourceRanges::range).toList();
    }

    private static IpPrefix range(String text) {
        var address = IpAddress.parseOrNull(text);
        var range =
                address == null
                        ? IpPrefix.parseOrNull(text)
                        : new IpPrefix(address, address.bits());
        if (range == null) {
            throw new IllegalArgumentException(
                    "'%s' is neither an address nor a CIDR".formatted(text));
        }
        return range;
    }

    boolean isOpen() {
        return allowed == null && denied.isEmpty();
    }

    boolean allows(InetAddress client) {
        if (isOpen()) {
            return true;
        }
        var address = IpAddress.parseOrNull(client.getHostAddress());
        return address != null
                && denied.stream().noneMatch(range -> range.contains(address))
                && (allowed == null || allowed.stream().anyMatch(range -> range.contains(address)));
    }
}
