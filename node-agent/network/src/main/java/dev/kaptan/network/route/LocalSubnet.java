package dev.kaptan.network.route;

import dev.kaptan.network.proxy.Ipv4Addresses;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;

/**
 * The network that a machine's address belongs to.
 *
 * @param range of addresses that are reached without a router
 * @param mtu size of its largest packet in bytes
 */
record LocalSubnet(String range, int mtu) {

    /** Null if no interface of this machine has the address. */
    static @Nullable LocalSubnet of(String address) throws IOException {
        var device = NetworkInterface.getByInetAddress(InetAddress.getByName(address));
        if (device == null) {
            return null;
        }
        for (InterfaceAddress each : device.getInterfaceAddresses()) {
            if (each.getAddress().getHostAddress().equals(address)) {
                return new LocalSubnet(
                        address + "/" + each.getNetworkPrefixLength(), device.getMTU());
            }
        }
        return null;
    }

    boolean contains(String address) {
        return Ipv4Addresses.isWithin(address, range);
    }
}
