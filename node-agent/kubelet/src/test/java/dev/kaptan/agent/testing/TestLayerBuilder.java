package dev.kaptan.agent.testing;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Builds image layers, including ones with malicious entry names. */
public final class TestLayerBuilder {
    private static final int BLOCK = 512;

    private final ByteArrayOutputStream archive = new ByteArrayOutputStream();

    public TestLayerBuilder file(String name, String content) {
        return add(name, '0', "", content.getBytes(StandardCharsets.UTF_8));
    }

    public TestLayerBuilder directory(String name) {
        return add(name, '5', "", new byte[0]);
    }

    public TestLayerBuilder symbolicLink(String name, String to) {
        return add(name, '2', to, new byte[0]);
    }

    public TestLayerBuilder hardLink(String name, String to) {
        return add(name, '1', to, new byte[0]);
    }

    private TestLayerBuilder add(String name, char type, String link, byte[] content) {
        var header = new byte[BLOCK];
        put(header, 0, name);
        put(header, 100, type == '5' ? "0000755" : "0004755");
        put(header, 108, "0001750");
        put(header, 116, "0001750");
        put(header, 124, "%011o".formatted(content.length));
        put(header, 136, "%011o".formatted(1_700_000_000));
        put(header, 148, " ".repeat(8));
        put(header, 156, String.valueOf(type));
        put(header, 157, link);
        put(header, 257, "ustar\0" + "00");
        int sum = 0;
        for (byte each : header) {
            sum += each & 0xff;
        }
        put(header, 148, "%06o\0 ".formatted(sum));
        archive.writeBytes(header);
        archive.writeBytes(content);
        archive.writeBytes(new byte[(BLOCK - content.length % BLOCK) % BLOCK]);
        return this;
    }

    private static void put(byte[] header, int offset, String text) {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }

    public byte[] end() {
        archive.writeBytes(new byte[2 * BLOCK]);
        return archive.toByteArray();
    }
}
