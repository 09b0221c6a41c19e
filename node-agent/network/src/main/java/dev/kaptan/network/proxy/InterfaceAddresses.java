package dev.kaptan.network.proxy;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses of this host's network interfaces. */
final class InterfaceAddresses implements PodBridgeConfigurer.HostAddresses {

    @Override
    public Set<String> within(String range) throws IOException {
        return NetworkInterface.networkInterfaces()
                .filter(each ->
                        addresses(each).anyMatch(address -> Ipv4Addresses.isWithin(address, range)))
                .map(NetworkInterface::getName)
                .collect(Collectors.toSet());
    }

    static Set<String> all() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(InterfaceAddresses::addresses)
                .collect(Collectors.toSet());
    }

    private static Stream<String> addresses(NetworkInterface of) {
        return of.inetAddresses()
                .filter(Inet4Address.class::isInstance)
                .map(InetAddress::getHostAddress);
    }

    /** Like {@link #all}, but returns an empty set on failure. */
    static Set<String> allOrEmpty() {
        try {
            return all();
        } catch (IOException e) {
            return Set.of();
        }
    }
}
