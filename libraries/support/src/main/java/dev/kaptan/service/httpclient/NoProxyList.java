package dev.kaptan.service.httpclient;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Servers that are reached without a proxy, as {@code NO_PROXY} names them: addresses, ranges of
 * addresses, domains with all that is below them, each with or without a port, and {@code *} for
 * all. The rules are those of Go's <a
 * href="https://pkg.go.dev/golang.org/x/net/http/httpproxy">httpproxy</a>, which kubectl and
 * containerd follow.
 */
final class NoProxyList {

    private static final int ANY_PORT = -1;

    /** One entry of the list. */
    private sealed interface Entry {

        record Wildcard() implements Entry {}

        record CidrRange(byte[] start, int prefix) implements Entry {}

        record Address(InetAddress address, int port) implements Entry {}

        /**
         * @param suffix with a dot at its beginning
         * @param itself whether the domain belongs to what is below it
         */
        record Domain(String suffix, boolean itself, int port) implements Entry {}
    }

    private final List<Entry> entries = new ArrayList<>();

    NoProxyList(String list) {
        for (String each : list.split(",", -1)) {
            String text = each.strip().toLowerCase(Locale.ROOT);
            if (!text.isEmpty()) {
                entries.add(entry(text));
            }
        }
    }

    private static Entry entry(String text) {
        if (text.equals("*")) {
            return new Entry.Wildcard();
        }
        int slash = text.indexOf('/');
        InetAddress start = slash < 0 ? null : literal(text.substring(0, slash));
        if (start != null && text.substring(slash + 1).matches("\\d{1,3}")) {
            return new Entry.CidrRange(start.getAddress(), Integer.parseInt(text.substring(slash + 1)));
        }
        InetAddress whole = literal(text);
        if (whole != null) {
            return new Entry.Address(whole, ANY_PORT);
        }
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon > 0 && text.substring(colon + 1).matches("\\d{1,5}");
        int port = hasPort ? Integer.parseInt(text.substring(colon + 1)) : ANY_PORT;
        String host = hasPort ? text.substring(0, colon) : text;
        InetAddress address = literal(host);
        if (address != null) {
            return new Entry.Address(address, port);
        }
        String domain = host.startsWith("*.") ? host.substring(1) : host;
        return domain.startsWith(".")
                ? new Entry.Domain(domain, false, port)
                : new Entry.Domain("." + domain, true, port);
    }

    /** Whether the server is reached without a proxy. Loopback addresses always are. */
    boolean include(String host, int port) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        InetAddress address = literal(name);
        if (name.equals("localhost") || (address != null && address.isLoopbackAddress())) {
            return true;
        }
        return entries.stream().anyMatch(entry -> matches(entry, name, address, port));
    }

    private static boolean matches(
            Entry entry, String name, @Nullable InetAddress address, int port) {
        return switch (entry) {
            case Entry.Wildcard() -> true;
            case Entry.CidrRange(byte[] start, int prefix) ->
                    address != null && isWithin(address.getAddress(), start, prefix);
            case Entry.Address(InetAddress one, int only) ->
                    one.equals(address) && (only == ANY_PORT || only == port);
            case Entry.Domain(String suffix, boolean itself, int only) ->
                    (name.endsWith(suffix) || (itself && name.equals(suffix.substring(1))))
                            && (only == ANY_PORT || only == port);
        };
    }

    private static boolean isWithin(byte[] address, byte[] start, int prefix) {
        if (address.length != start.length || prefix > Byte.SIZE * start.length) {
            return false;
        }
        for (int bit = 0; bit < prefix; bit++) {
            int mask = 0x80 >> bit % Byte.SIZE;
            if (((address[bit / Byte.SIZE] ^ start[bit / Byte.SIZE]) & mask) != 0) {
                return false;
            }
        }
        return true;
    }

    /** An address that is written as one; null for names, which are not looked up. */
    private static @Nullable InetAddress literal(String text) {
        String bare =
                text.startsWith("[") && text.endsWith("]")
                        ? text.substring(1, text.length() - 1)
                        : text;
        if (!bare.matches("\\d+\\.\\d+\\.\\d+\\.\\d+|[0-9a-f.]*:[0-9a-f.]*:[0-9a-f.:]*")) {
            return null;
        }
        try {
            return InetAddress.getByName(bare);
        } catch (UnknownHostException noAddress) {
            return null;
        }
    }
}
