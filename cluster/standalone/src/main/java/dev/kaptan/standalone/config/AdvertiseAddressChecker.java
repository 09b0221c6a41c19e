package dev.kaptan.standalone.config;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;

/** Checks that the host still has the address that its cluster advertises. */
public final class AdvertiseAddressChecker {

    private AdvertiseAddressChecker() {}

    /**
     * Returns the problem and its fix; empty if the host has the address, or none is advertised.
     */
    public static Optional<String> problem(@Nullable String address) throws IOException {
        if (address == null
                || NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null) {
            return Optional.empty();
        }
        return Optional.of(
                "--apiserver-advertise-address: this host does not have the address "
                        + address
                        + "; run ip address to list its addresses, or use"
                        + " --apiserver-advertise-address none to return to loopback");
    }
}
