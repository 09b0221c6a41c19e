package dev.kaptan.network.proxy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Responds over TCP and UDP with its name and the client address that it sees. */
public final class EchoServer implements AutoCloseable {

    private final String name;
    private final ServerSocket connections;
    private final DatagramSocket datagrams;

    private EchoServer(String name, int port) throws IOException {
        this.name = name;
        this.connections = new ServerSocket(port);
        this.datagrams = new DatagramSocket(port);
    }

    public static EchoServer on(NamespaceHost host, String name, int port) throws Exception {
        var server = host.call(() -> new EchoServer(name, port));
        Thread.ofVirtual().start(server::accept);
        Thread.ofVirtual().start(server::receive);
        return server;
    }

    private void accept() {
        while (!connections.isClosed()) {
            try {
                Socket client = connections.accept();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException e) {
                return;
            }
        }
    }

    /** Sends one line immediately, then one for each line from the client. */
    private void serve(Socket client) {
        try (client) {
            var response = response(client.getInetAddress());
            do {
                client.getOutputStream().write(response);
            } while (client.getInputStream().read() >= 0);
        } catch (IOException e) {
            // the client disconnected
        }
    }

    private byte[] response(InetAddress client) {
        return (name + " " + TestFamily.original(client) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private void receive() {
        while (!datagrams.isClosed()) {
            try {
                var packet = new DatagramPacket(new byte[100], 100);
                datagrams.receive(packet);
                packet.setData(response(packet.getAddress()));
                datagrams.send(packet);
            } catch (IOException e) {
                // the response could not be delivered
            }
        }
    }

    @Override
    public void close() throws IOException {
        connections.close();
        datagrams.close();
    }
}
