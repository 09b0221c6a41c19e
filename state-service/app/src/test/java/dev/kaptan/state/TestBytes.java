package dev.kaptan.state;

import java.nio.charset.StandardCharsets;

/** Keys and values, which tests write as texts. */
public final class TestBytes {

    private TestBytes() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
