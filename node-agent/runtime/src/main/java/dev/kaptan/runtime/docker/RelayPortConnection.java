package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.StreamSession;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A port-forward connection through the relay program in the sandbox, which expects length-prefixed
 * input frames.
 */
final class RelayPortConnection implements PortConnection {

    private static final int MAX_FRAME_BYTES = 0xffff;

    private final StreamSession relay;
    private final String sandboxId;
    private final int port;

    RelayPortConnection(StreamSession relay, String sandboxId, int port) {
        this.relay = relay;
        this.sandboxId = sandboxId;
        this.port = port;
    }

    @Override
    public InputStream in() {
        return relay.stdout();
    }

    @Override
    public OutputStream out() {
        return new FramingOutputStream();
    }

    /**
     * Frames data for the relay. An empty frame is a half-close; closing the relay's input closes
     * the connection.
     */
    private final class FramingOutputStream extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int sent = 0; sent < length; sent += MAX_FRAME_BYTES) {
                send(bytes, offset + sent, Math.min(MAX_FRAME_BYTES, length - sent));
            }
        }

        private void send(byte[] bytes, int offset, int length) throws IOException {
            byte[] frame = new byte[2 + length];
            frame[0] = (byte) length;
            frame[1] = (byte) (length >> 8);
            System.arraycopy(bytes, offset, frame, 2, length);
            relay.stdin().write(frame);
        }

        @Override
        public void close() throws IOException {
            send(new byte[0], 0, 0);
        }
    }

    /**
     * Maps the relay's exit code to the error message of upstream's runtimes, or to null on
     * success.
     */
    @Override
    public @Nullable String failure() throws InterruptedException {
        int exitCode = relay.awaitExit();
        return switch (exitCode) {
            case 0 -> null;
            case 1 -> errorMessage("connect: connection refused");

            default -> errorMessage("the connection ended with " + exitCode);
        };
    }

    private String errorMessage(String reason) {
        return "error forwarding port %d to pod %s, uid : failed to connect to localhost:%d: %s"
                .formatted(port, sandboxId, port, reason);
    }

    @Override
    public void close() {
        relay.close();
    }
}
