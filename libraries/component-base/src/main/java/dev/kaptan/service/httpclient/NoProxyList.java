package dev.kaptan.service.httpclient;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The parsed {@code NO_PROXY} list: IP addresses, CIDR ranges and domains with their subdomains,
 * each with an optional port, and {@code *} for all hosts. The rules are those of Go's <a
 * href="https://pkg.go.dev/golang.org/x/net/http/httpproxy">httpproxy</a>, which kubectl and
 * containerd follow.
 */
final class NoProxyList {

    private static final int ANY_PORT = -1;

    private sealed interface Entry {

        record Wildcard() implements Entry {}

        record CidrRange(IpPrefix range) implements Entry {}

        record Address(IpAddress address, int port) implements Entry {}

        /**
         * A domain entry.
         *
         * @param suffix the domain with a leading dot
         * @param includesDomainItself whether the domain itself matches in addition to its
         *     subdomains
         */
        record Domain(String suffix, boolean includesDomainItself, int port) implements Entry {}
    }

    private final List<Entry> entries = new ArrayList<>();

    NoProxyList(String list) {
        for (String each : list.split(",", -1)) {
            String text = each.strip().toLowerCase(Locale.ROOT);
            if (!text.isEmpty()) {
                entries.add(parseEntry(text));
            }
        }
    }

    private static Entry parseEntry(String text) {
        if (text.equals("*")) {
            return new Entry.Wildcard();
        }
        IpPrefix range = IpPrefix.parseOrNull(text);
        if (range != null) {
            return new Entry.CidrRange(range);
        }
        IpAddress whole = parseIpLiteral(text);
        if (whole != null) {
            return new Entry.Address(whole, ANY_PORT);
        }
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon > 0 && text.substring(colon + 1).matches("\\d{1,5}");
        int port = hasPort ? Integer.parseInt(text.substring(colon + 1)) : ANY_PORT;
        String host = hasPort ? text.substring(0, colon) : text;
        IpAddress address = parseIpLiteral(host);
        if (address != null) {
            return new Entry.Address(address, port);
        }
        String domain = host.startsWith("*.") ? host.substring(1) : host;
        return domain.startsWith(".")
                ? new Entry.Domain(domain, false, port)
                : new Entry.Domain("." + domain, true, port);
    }

    /** Returns whether the host is reached without a proxy. Always true for loopback addresses. */
    boolean bypassesProxy(String host, int port) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        IpAddress address = parseIpLiteral(name);
        if (name.equals("localhost") || (address != null && address.loopback())) {
            return true;
        }
        return entries.stream().anyMatch(entry -> matches(entry, name, address, port));
    }

    private static boolean matches(
            Entry entry, String name, @Nullable IpAddress address, int port) {
        return switch (entry) {
            case Entry.Wildcard() -> true;
            case Entry.CidrRange(IpPrefix range) -> address != null && range.contains(address);
            case Entry.Address(IpAddress one, int only) ->
                    one.equals(address) && (only == ANY_PORT || only == port);
            case Entry.Domain(String suffix, boolean includesDomainItself, int only) ->
                    (name.endsWith(suffix)
                                    || (includesDomainItself && name.equals(suffix.substring(1))))
                            && (only == ANY_PORT || only == port);
        };
    }

    /** Parses an IP literal, with or without brackets; returns null for a host name. */
    private static @Nullable IpAddress parseIpLiteral(String text) {
        boolean brackets = text.startsWith("[") && text.endsWith("]");
        var address = IpAddress.parseOrNull(brackets ? text.substring(1, text.length() - 1) : text);
        return address == null ? null : address.unmapped();
    }
}
