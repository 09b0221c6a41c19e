package dev.kaptan.network.dns;

import dev.kaptan.linux.NodeNamespace;

import org.xbill.DNS.io.IoClientFactory;
import org.xbill.DNS.io.TcpIoClient;
import org.xbill.DNS.io.UdpIoClient;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/**
 * Sends dnsjava's queries from the host's network namespace, whose resolver may be on its loopback.
 * Each call blocks until it has the response.
 */
final class HostSocketTransport implements IoClientFactory {
    @Override
    public UdpIoClient createOrGetUdpClient() {
        return (_, server, _, query, limit, timeout) -> {
            try (DatagramChannel channel = NodeNamespace.openOnHost(DatagramChannel::open)) {
                channel.connect(server).write(ByteBuffer.wrap(query));
                channel.socket().setSoTimeout((int) timeout.toMillis());
                var response = new DatagramPacket(new byte[limit], limit);
                channel.socket().receive(response);
                return CompletableFuture.completedFuture(
                        Arrays.copyOf(response.getData(), response.getLength()));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        };
    }

    @Override
    public TcpIoClient createOrGetTcpClient() {
        return (_, server, _, query, timeout) -> {
            try (SocketChannel channel = NodeNamespace.openOnHost(SocketChannel::open)) {
                channel.socket().connect(server, (int) timeout.toMillis());
                channel.socket().setSoTimeout((int) timeout.toMillis());
                channel.write(
                        ByteBuffer.allocate(Short.BYTES + query.length)
                                .putShort((short) query.length)
                                .put(query)
                                .flip());
                var in = new DataInputStream(channel.socket().getInputStream());
                var response = new byte[in.readUnsignedShort()];
                in.readFully(response);
                return CompletableFuture.completedFuture(response);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        };
    }
}
