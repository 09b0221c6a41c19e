package dev.kaptan.standalone.datadir;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpAddress;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A port of the host that leads to a port of a node: a node port, a host port, or that of a
 * LoadBalancer or an Ingress.
 *
 * @param address an IPv4 address of the host
 * @param protocol {@code TCP} or {@code UDP}
 * @param node null for the first node
 */
public record PortMapping(
        String address, int hostPort, int nodePort, String protocol, @Nullable String node) {
    public static final String LOCALHOST = "127.0.0.1";

    private static final Pattern SYNTAX =
            Pattern.compile("(?:([\\d.]+):)?([1-9]\\d{0,4}):([1-9]\\d{0,4})(?:/(?i)(tcp|udp))?");
    private static final int MAX_PORT = 65_535;

    /**
     * Parses {@code [ADDRESS:]HOST_PORT:NODE_PORT[/udp][@NODE]}.
     *
     * @throws UserException if the text has another form
     */
    public static PortMapping parse(String text) {
        var scoped = NodeScoped.parse(text);
        var parts = SYNTAX.matcher(scoped.value());
        if (parts.matches()) {
            var mapping =
                    new PortMapping(
                            Objects.requireNonNullElse(parts.group(1), LOCALHOST),
                            Integer.parseInt(parts.group(2)),
                            Integer.parseInt(parts.group(3)),
                            Objects.requireNonNullElse(parts.group(4), "tcp")
                                    .toUpperCase(Locale.ROOT),
                            scoped.node());
            if (IpAddress.isIpv4(mapping.address)
                    && Math.max(mapping.hostPort, mapping.nodePort) <= MAX_PORT) {
                return mapping;
            }
        }
        throw new UserException(
                "'%s' is not [IPV4_ADDRESS:]HOST_PORT:NODE_PORT[/udp][@NODE]".formatted(text));
    }

    public boolean isOnLoopback() {
        return address.startsWith("127.");
    }

    /** Returns whether the two need the same port of the host. */
    public boolean conflictsWith(PortMapping other) {
        return hostPort == other.hostPort
                && protocol.equals(other.protocol)
                && (address.equals(other.address)
                        || address.equals("0.0.0.0")
                        || other.address.equals("0.0.0.0"));
    }
}
