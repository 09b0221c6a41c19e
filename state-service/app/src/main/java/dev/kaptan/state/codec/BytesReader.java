package dev.kaptan.state.codec;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Decodes the output of {@link BytesWriter}. Throws {@link IllegalArgumentException} for malformed
 * input.
 */
public final class BytesReader {

    private final byte[] bytes;
    private int position;

    public BytesReader(byte[] bytes) {
        this.bytes = bytes;
    }

    public boolean hasMore() {
        return position < bytes.length;
    }

    public int tag() {
        if (!hasMore()) {
            throw new IllegalArgumentException("unexpected end of input at byte " + position);
        }
        return bytes[position++];
    }

    public boolean flag() {
        return tag() != 0;
    }

    public long number() {
        long number = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = tag();
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
        throw new IllegalArgumentException("varint longer than ten bytes at " + position);
    }

    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    public @Nullable String optionalText() {
        return flag() ? text() : null;
    }

    /** Returns all remaining bytes. */
    public byte[] remaining() {
        int from = position;
        position = bytes.length;
        return Arrays.copyOfRange(bytes, from, position);
    }

    public byte[] bytes() {
        long length = number();
        if (length < 0 || length > bytes.length - position) {
            throw new IllegalArgumentException(
                    "a length of " + length + " where " + (bytes.length - position) + " are left");
        }
        position += (int) length;
        return Arrays.copyOfRange(bytes, position - (int) length, position);
    }
}
