package dev.kaptan.api.http;

import dev.kaptan.helpers.UserException;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * The host and port that a server listens on.
 *
 * @param host a name or address; IPv6 addresses are stored without their brackets
 * @param port 0 picks a free port
 */
public record ListenAddress(String host, int port) {

    public ListenAddress {
        if (host.isEmpty() || port < 0 || port > 65535) {
            throw new UserException("'" + host + ":" + port + "' is not of the form host:port");
        }
    }

    /** Parses {@code host:port}. Spring's conversion service finds this method by its name. */
    public static ListenAddress valueOf(String text) {
        int colon = text.lastIndexOf(':');
        try {
            var host = text.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
            return new ListenAddress(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new UserException("'" + text + "' is not of the form host:port", e);
        }
    }

    public InetAddress address() {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new UserException("cannot resolve the host of '" + this + "'", e);
        }
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
