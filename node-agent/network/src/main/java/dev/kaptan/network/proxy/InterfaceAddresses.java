package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;

import java.io.IOException;
import java.net.NetworkInterface;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses of this host's network interfaces. */
final class InterfaceAddresses implements PodBridgeConfigurer.HostAddresses {

    @Override
    public Set<String> within(String range) throws IOException {
        var parsed = IpPrefix.parse(range);
        return NetworkInterface.networkInterfaces()
                .filter(each -> addresses(each).anyMatch(parsed::contains))
                .map(NetworkInterface::getName)
                .collect(Collectors.toSet());
    }

    static Set<String> all(IpFamily family) throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(InterfaceAddresses::addresses)
                .filter(address -> address.family() == family)
                .map(IpAddress::toString)
                .collect(Collectors.toSet());
    }

    private static Stream<IpAddress> addresses(NetworkInterface of) {
        return of.inetAddresses().map(IpAddress::of);
    }

    /** Like {@link #all}, but returns an empty set on failure. */
    static Set<String> allOrEmpty(IpFamily family) {
        try {
            return all(family);
        } catch (IOException e) {
            return Set.of();
        }
    }
}
