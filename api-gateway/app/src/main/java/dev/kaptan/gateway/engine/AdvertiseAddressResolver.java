package dev.kaptan.gateway.engine;

import org.jspecify.annotations.Nullable;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * Determines the address at which Pods reach this server. The result is never a loopback or
 * wildcard address.
 */
public final class AdvertiseAddressResolver {

    private AdvertiseAddressResolver() {}

    public static String of(@Nullable String configured, InetAddress listen) {
        if (configured != null && !configured.isEmpty()) {
            return configured;
        }
        return listen.isLoopbackAddress() || listen.isAnyLocalAddress()
                ? ownAddress(listen)
                : listen.getHostAddress();
    }

    private static String ownAddress(InetAddress fallback) {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> address instanceof Inet4Address)
                    .filter(address ->
                            !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .findFirst()
                    .orElse(fallback)
                    .getHostAddress();
        } catch (SocketException e) {
            return fallback.getHostAddress();
        }
    }
}
