package dev.kaptan.network.proxy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;

/**
 * Sends a request to an {@link EchoServer} or to any other server at an address.
 *
 * @param address the source address, or null for the route's default
 * @param timeoutMillis the timeout in milliseconds
 */
public record EchoClient(NamespaceHost host, String address, int timeoutMillis) {

    public EchoClient {
        address = address == null ? null : host.family().of(address);
    }

    public EchoClient(NamespaceHost host, String address) {
        this(host, address, TIMEOUT_MS);
    }

    /** Returns a client with a short timeout, for requests that should get no response. */
    EchoClient withShortTimeout() {
        return new EchoClient(host, address, SHORT_TIMEOUT_MS);
    }

    public static final String REJECTED = "refused";
    public static final String TIME_OUT = "time-out";

    /** Long enough for TCP on a busy host, where a lost packet is retransmitted after a second. */
    private static final int TIMEOUT_MS = 30_000;

    private static final int SHORT_TIMEOUT_MS = 700;

    /** Returns the server's response, {@link #REJECTED} or {@link #TIME_OUT}. */
    public String request(String protocol, String target, int port) throws Exception {
        var server = host.family().of(target);
        return host.call(() -> protocol.equals("tcp") ? connect(server, port) : send(server, port));
    }

    private String connect(String target, int port) throws IOException {
        try (var socket = new Socket()) {
            if (address != null) {
                socket.bind(new InetSocketAddress(address, 0));
            }
            socket.setSoTimeout(timeoutMillis);
            socket.connect(new InetSocketAddress(target, port), timeoutMillis);
            return String.valueOf(
                    new BufferedReader(new InputStreamReader(socket.getInputStream())).readLine());
        } catch (SocketTimeoutException e) {
            return TIME_OUT;
        } catch (ConnectException | NoRouteToHostException e) {
            return REJECTED;
        }
    }

    private String send(String target, int port) throws IOException {
        try (var socket =
                address == null
                        ? new DatagramSocket()
                        : new DatagramSocket(0, InetAddress.getByName(address))) {
            socket.setSoTimeout(timeoutMillis);
            return exchange(socket, target, port);
        }
    }

    static String exchange(DatagramSocket socket, String target, int port) throws IOException {
        if (!socket.isConnected()) {
            socket.connect(InetAddress.getByName(target), port);
        }
        try {
            socket.send(new DatagramPacket(new byte[1], 1));
        } catch (PortUnreachableException e) {
            return REJECTED;
        } catch (IOException e) {
            // EPERM: dropped on output, which the kernel reports immediately
        }
        try {
            var packet = new DatagramPacket(new byte[100], 100);
            socket.receive(packet);
            return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8)
                    .strip();
        } catch (SocketTimeoutException e) {
            return TIME_OUT;
        } catch (PortUnreachableException e) {
            return REJECTED;
        }
    }
}
