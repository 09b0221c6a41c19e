package dev.kaptan.helpers.net;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Derives a cluster's IPv6 ranges from its IPv4 ranges, so that they are distinct wherever those
 * are (ADR 99). The defaults yield kind's ranges.
 */
public final class Ipv6Ranges {

    private static final Pattern SERVICES =
            Pattern.compile("fd00:(\\d{1,3})(?::(\\d{1,3}))?(?::(\\p{XDigit}{1,2}))?::/(\\d+)");

    private Ipv6Ranges() {}

    /** Returns a /64 for each /24: {@code fd00:10:244::/56} for {@code 10.244.0.0/16}. */
    public static IpPrefix ofPods(IpPrefix range) {
        return new IpPrefix(first(range), range.prefix() + 40);
    }

    /** Returns a range of the same size: {@code fd00:10:96::/112} for {@code 10.96.0.0/16}. */
    public static IpPrefix ofServices(IpPrefix range) {
        return new IpPrefix(first(range), range.prefix() + 96);
    }

    /** Inverts {@link #ofServices}. Returns null for a range that it does not produce. */
    public static @Nullable IpPrefix sourceOfServices(String range) {
        var parts = SERVICES.matcher(range);
        var source =
                parts.matches()
                        ? IpPrefix.parseOrNull(
                                "%s.%s.%d.0/%d"
                                        .formatted(
                                                parts.group(1),
                                                Objects.requireNonNullElse(parts.group(2), "0"),
                                                Integer.parseInt(
                                                        Objects.requireNonNullElse(
                                                                parts.group(3), "0"),
                                                        16),
                                                Integer.parseInt(parts.group(4)) - 96))
                        : null;
        return source == null ? null : source.masked();
    }

    private static IpAddress first(IpPrefix range) {
        int bits = range.first().intValue();
        return IpAddress.parse(
                "fd00:%s:%s:%x::".formatted(bits >>> 24, bits >>> 16 & 255, bits >>> 8 & 255));
    }
}
