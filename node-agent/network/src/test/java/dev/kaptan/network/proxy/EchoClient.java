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
 * Asks an {@link EchoServer}, or whatever is there instead.
 *
 * @param address of its own that it sends from; null for the one that the route has
 * @param patience in milliseconds
 */
public record EchoClient(NamespaceHost host, String address, int patience) {

    public EchoClient(NamespaceHost host, String address) {
        this(host, address, PATIENCE_MS);
    }

    /** One that expects no answer. */
    EchoClient hopeless() {
        return new EchoClient(host, address, SHORT_PATIENCE_MS);
    }

    public static final String REFUSED = "refused";
    public static final String TIME_OUT = "time-out";

    /** Longer than TCP takes on a busy machine, which repeats what was lost after a second. */
    private static final int PATIENCE_MS = 30_000;

    private static final int SHORT_PATIENCE_MS = 700;

    /** The server's answer, {@link #REFUSED} or {@link #TIME_OUT}. */
    public String ask(String protocol, String target, int port) throws Exception {
        return host.call(() -> protocol.equals("tcp") ? connect(target, port) : send(target, port));
    }

    private String connect(String target, int port) throws IOException {
        try (var socket = new Socket()) {
            if (address != null) {
                socket.bind(new InetSocketAddress(address, 0));
            }
            socket.setSoTimeout(patience);
            socket.connect(new InetSocketAddress(target, port), patience);
            return String.valueOf(
                    new BufferedReader(new InputStreamReader(socket.getInputStream())).readLine());
        } catch (SocketTimeoutException e) {
            return TIME_OUT;
        } catch (ConnectException | NoRouteToHostException e) {
            return REFUSED;
        }
    }

    private String send(String target, int port) throws IOException {
        try (var socket =
                address == null
                        ? new DatagramSocket()
                        : new DatagramSocket(0, InetAddress.getByName(address))) {
            socket.setSoTimeout(patience);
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
            return REFUSED;
        } catch (IOException e) {
            // EPERM: dropped on its way out, for which the kernel does not wait
        }
        try {
            var packet = new DatagramPacket(new byte[100], 100);
            socket.receive(packet);
            return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8)
                    .strip();
        } catch (SocketTimeoutException e) {
            return TIME_OUT;
        } catch (PortUnreachableException e) {
            return REFUSED;
        }
    }
}
