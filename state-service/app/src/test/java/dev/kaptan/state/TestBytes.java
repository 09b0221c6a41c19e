package dev.kaptan.state;

import java.nio.charset.StandardCharsets;

/** Converts strings to key and value bytes in tests. */
public final class TestBytes {

    private TestBytes() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
