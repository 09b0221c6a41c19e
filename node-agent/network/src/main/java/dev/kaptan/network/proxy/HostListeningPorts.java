package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.SocketTable;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * The addresses and ports that host processes listen on ({@code proc_net(5)}). Services cannot take
 * over these ports, so a tenant's Pod cannot intercept a database on localhost:5432.
 */
final class HostListeningPorts {

    private static final Logger LOG = LoggerFactory.getLogger(HostListeningPorts.class);

    /** The name of the nftables set for these ports. */
    static final String SET = "listening";

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    private final IpFamily family;
    private final Path sockets;
    private final Callable<Set<String>> addresses;

    private volatile Set<HostPort> lastRead = Set.of();

    /** Creates a reader for the sockets in the calling thread's network namespace. */
    HostListeningPorts(IpFamily family) {
        this(family, SocketTable.ofThisThread().directory(), () -> InterfaceAddresses.all(family));
    }

    /** Creates a reader with a custom {@code /proc/net} directory and source of host addresses. */
    HostListeningPorts(IpFamily family, Path sockets, Callable<Set<String>> addresses) {
        this.family = family;
        this.sockets = sockets;
        this.addresses = addresses;
    }

    /**
     * Returns the sockets in nftables syntax, such as {@code 127.0.0.1 . tcp . 5432}, or an empty
     * set on failure.
     */
    Set<String> read() {
        lastRead = sockets();
        try {
            var own = addresses.call();
            var found = new HashSet<String>();
            for (var each : lastRead) {
                for (var address : addressesOf(each.address(), own)) {
                    found.add(new HostPort(address, each.protocol(), each.number()).key());
                }
            }
            return found;
        } catch (Exception e) {
            LOG.debug("cannot read the host's addresses", e);
            return Set.of();
        }
    }

    /** Returns whether a socket of the last {@link #read} has a port at a wildcard address. */
    boolean hasAtAllAddresses(HostPort port) {
        return WILDCARDS.stream()
                .anyMatch(any ->
                        lastRead.contains(new HostPort(any, port.protocol(), port.number())));
    }

    /** Returns whether a socket has opened or closed since the last {@link #read}. */
    boolean hasChanged() {
        return !sockets().equals(lastRead);
    }

    /**
     * Returns the addresses of this family that a socket takes. An IPv6 wildcard can serve IPv4
     * too. The name {@code localhost} leads to both families, so a socket of either takes both.
     */
    private Set<String> addressesOf(String bound, Set<String> own) {
        var ofSocket = IpFamily.of(bound);
        if (bound.equals("::") || (ofSocket == family && WILDCARDS.contains(bound))) {
            return own;
        }
        if (WILDCARDS.contains(bound) || bound.equals(IpAddresses.loopback(ofSocket))) {
            return Set.of(IpAddresses.loopback(family));
        }
        return ofSocket == family ? Set.of(bound) : Set.of();
    }

    private Set<HostPort> sockets() {
        try {
            return new SocketTable(sockets)
                    .listeners().stream()
                            .map(each ->
                                    new HostPort(
                                            IpAddress.of(each.address()).toString(),
                                            each.protocol(),
                                            each.port()))
                            .collect(Collectors.toSet());
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot read the host's listening sockets", e);
            return Set.of();
        }
    }

    /** Returns the claims that exempt these sockets from Service rules. */
    static List<NftElementClaim> claims(Set<String> listening) {
        return listening.stream()
                .map(key -> NftElementClaim.shared(NftElement.of(SET, key)))
                .toList();
    }
}
