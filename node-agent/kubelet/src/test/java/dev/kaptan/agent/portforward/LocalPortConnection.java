package dev.kaptan.agent.portforward;

import dev.kaptan.runtime.PortConnection;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;

/** A connection to a server that the test itself runs. */
final class LocalPortConnection implements PortConnection {

    private final @Nullable Socket socket;

    private LocalPortConnection(@Nullable Socket socket) {
        this.socket = socket;
    }

    static PortConnection open(int port) {
        try {
            return new LocalPortConnection(new Socket(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            return new LocalPortConnection(null);
        }
    }

    @Override
    public InputStream in() {
        try {
            return socket == null ? InputStream.nullInputStream() : socket.getInputStream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public OutputStream out() {
        if (socket == null) {
            return OutputStream.nullOutputStream();
        }
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                socket.getOutputStream().write(b);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                socket.getOutputStream().write(bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                socket.shutdownOutput();
            }
        };
    }

    @Override
    public @Nullable String failure() {
        return socket == null ? "connection refused" : null;
    }

    @Override
    public void close() {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
