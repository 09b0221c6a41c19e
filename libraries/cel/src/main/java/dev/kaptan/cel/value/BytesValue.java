package dev.kaptan.cel.value;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An immutable CEL {@code bytes} value. */
public final class BytesValue implements Comparable<BytesValue> {

    private final byte[] content;

    public BytesValue(byte[] content) {
        this.content = content.clone();
    }

    public static BytesValue of(String text) {
        return new BytesValue(text.getBytes(StandardCharsets.UTF_8));
    }

    public int size() {
        return content.length;
    }

    public byte[] toArray() {
        return content.clone();
    }

    public BytesValue plus(BytesValue other) {
        byte[] both = Arrays.copyOf(content, content.length + other.content.length);
        System.arraycopy(other.content, 0, both, content.length, other.content.length);
        return new BytesValue(both);
    }

    /**
     * Decodes the bytes as UTF-8.
     *
     * @throws CelException if they are not valid UTF-8
     */
    public String decode() {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
        } catch (CharacterCodingException e) {
            throw new CelException("invalid UTF-8 in bytes, cannot convert to string");
        }
    }

    @Override
    public int compareTo(BytesValue other) {
        return Arrays.compareUnsigned(content, other.content);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BytesValue bytes && Arrays.equals(content, bytes.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }
}
