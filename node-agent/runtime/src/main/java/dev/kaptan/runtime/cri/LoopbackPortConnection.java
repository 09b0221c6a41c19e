package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.http.ChannelStreams;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Objects;

/** A connection to a port on the agent's own loopback interface. */
record LoopbackPortConnection(InputStream in, OutputStream out, @Nullable String failure)
        implements PortConnection {
    static PortConnection open(int port) {
        String failure = null;
        for (var address : List.of("127.0.0.1", "::1")) {
            try {
                var channel = SocketChannel.open(new InetSocketAddress(address, port));
                return new LoopbackPortConnection(
                        ChannelStreams.input(channel), ChannelStreams.output(channel), null);
            } catch (IOException | UnsupportedAddressTypeException e) {
                failure =
                        Objects.requireNonNullElse(
                                failure,
                                "failed to connect to localhost:%d: %s"
                                        .formatted(port, e.getMessage()));
            }
        }
        return new LoopbackPortConnection(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), failure);
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
