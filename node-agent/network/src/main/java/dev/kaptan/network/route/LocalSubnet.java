package dev.kaptan.network.route;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.network.proxy.IpAddresses;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;

/**
 * The subnet of a host's address.
 *
 * @param range the CIDR that is reachable without a router
 * @param mtu the interface's MTU in bytes
 */
record LocalSubnet(String range, int mtu) {

    /** Returns the subnet of a local address, or null if no interface has that address. */
    static @Nullable LocalSubnet of(String address) throws IOException {
        var device = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
        if (device == null) {
            return null;
        }
        for (InterfaceAddress each : device.getInterfaceAddresses()) {
            if (IpAddress.of(each.getAddress()).toString().equals(address)) {
                return new LocalSubnet(
                        address + "/" + each.getNetworkPrefixLength(), device.getMTU());
            }
        }
        return null;
    }

    boolean contains(String address) {
        return IpAddresses.isWithin(address, range);
    }
}
