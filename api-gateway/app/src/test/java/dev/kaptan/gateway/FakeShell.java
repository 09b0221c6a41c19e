package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A fake terminal command, served as a kubelet would over {@code v5.channel.k8s.io}. The test
 * supplies its output and reads its input.
 */
final class FakeShell implements FakeKubelet.ConnectionScript {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int FINAL_BINARY = 0x82;
    private static final int CLOSE = 8;
    private static final int STDOUT = 1;

    /** Recorded when the client disconnects. */
    static final String END = "end";

    private final StringBuffer received = new StringBuffer();
    private volatile OutputStream out = OutputStream.nullOutputStream();

    @Override
    public void run(String head, InputStream in, OutputStream client) throws Exception {
        NodeStreamTest.handshake(head, client);
        received.setLength(0);
        out = client;
        write("$ ");
        try {
            read(new DataInputStream(in));
        } finally {
            received.append(END);
        }
    }

    private void read(DataInputStream frames) throws IOException {
        while ((frames.readByte() & 0xf) != CLOSE) {
            var payload = payload(frames);
            received.append(payload[0]).append(':');
            received.append(new String(payload, 1, payload.length - 1, StandardCharsets.UTF_8));
        }
    }

    /** Client frames are masked (RFC 6455, section 5.3). */
    private static byte[] payload(DataInputStream in) throws IOException {
        int length = in.readByte() & 0x7f;
        if (length == 126) {
            length = in.readUnsignedShort();
        }
        var mask = in.readNBytes(4);
        var payload = in.readNBytes(length);
        for (int i = 0; i < payload.length; i++) {
            payload[i] ^= mask[i % 4];
        }
        return payload;
    }

    /** Writes less than 64 KiB. Blocks while the client is not reading. */
    synchronized void write(String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        var frame = ByteBuffer.allocate(bytes.length + 11);
        frame.put((byte) FINAL_BINARY);
        if (bytes.length + 1 < 126) {
            frame.put((byte) (bytes.length + 1));
        } else {
            frame.put((byte) 126).putShort((short) (bytes.length + 1));
        }
        frame.put((byte) STDOUT).put(bytes);
        out.write(frame.array(), 0, frame.position());
        out.flush();
    }

    /** Returns the received messages, each as channel, colon and text. */
    String received() {
        return received.toString();
    }

    void awaitReceived(String text) {
        Polling.await("input", TIMEOUT).untilAsserted(() -> assertThat(received()).contains(text));
    }
}
