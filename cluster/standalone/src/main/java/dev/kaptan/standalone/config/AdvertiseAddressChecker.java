package dev.kaptan.standalone.config;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.Optional;

/** Checks that the host still has the address that its cluster advertises. */
public final class AdvertiseAddressChecker {

    private AdvertiseAddressChecker() {}

    /**
     * Returns the source address of the host's default route, without sending a packet.
     *
     * @throws UserException if there is no such route
     */
    public static String ofDefaultRoute() {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress("203.0.113.1", 9)); // reserved by RFC 5737
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException e) {
            throw new UserException(
                    "this host has no default route: specify --apiserver-advertise-address", e);
        }
    }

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
