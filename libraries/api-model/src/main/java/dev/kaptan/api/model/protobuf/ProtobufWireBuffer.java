package dev.kaptan.api.model.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.WireFormat;

import java.util.Arrays;

/**
 * A buffer that writes the protobuf wire format in one pass. It reserves one byte for each
 * message's length prefix, and shifts the message afterwards if the prefix needs more.
 */
final class ProtobufWireBuffer {

    private static final int INITIAL_CAPACITY = 4 * 1024;
    private static final int MAX_VARINT_BYTES = 10;

    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int size;
    private int[] open = new int[16];
    private int depth;

    /** Discards the content but keeps the allocated buffer. */
    void clear() {
        size = 0;
        depth = 0;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    void raw(byte[] source, int from, int length) {
        reserve(length);
        System.arraycopy(source, from, bytes, size, length);
        size += length;
    }

    /** Begins a message, which {@link #close} ends. */
    void open(int field) {
        tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        if (depth == open.length) {
            open = Arrays.copyOf(open, 2 * depth);
        }
        reserve(1);
        open[depth++] = ++size;
    }

    void close() {
        int start = open[--depth];
        int length = size - start;
        int more = varintSize(length) - 1;
        if (more > 0) {
            reserve(more);
            System.arraycopy(bytes, start, bytes, start + more, length);
        }
        size = start - 1;
        varint(length);
        size += length;
    }

    /**
     * Writes only the header of a message with a known length, whose content is written separately.
     */
    void lengthOnly(int field, long length) {
        tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        varint(length);
    }

    void number(int field, long value) {
        tag(field, WireFormat.WIRETYPE_VARINT);
        varint(value);
    }

    void real(int field, double value) {
        tag(field, WireFormat.WIRETYPE_FIXED64);
        reserve(Long.BYTES);
        long bits = Double.doubleToRawLongBits(value);
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[size++] = (byte) (bits >>> (Byte.SIZE * i));
        }
    }

    void bytes(int field, byte[] value) {
        bytes(field, value, 0, value.length);
    }

    void bytes(int field, byte[] source, int from, int length) {
        tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        varint(length);
        raw(source, from, length);
    }

    void text(int field, String value) {
        bytes(field, value.getBytes(UTF_8));
    }

    /**
     * Like {@link #text(int, String)}, but avoids allocating a string for ASCII text, the common
     * case.
     */
    void text(int field, char[] source, int from, int length) {
        for (int i = 0; i < length; i++) {
            if (source[from + i] >= 0x80) {
                text(field, new String(source, from, length));
                return;
            }
        }
        tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        varint(length);
        reserve(length);
        for (int i = 0; i < length; i++) {
            bytes[size + i] = (byte) source[from + i];
        }
        size += length;
    }

    private void tag(int field, int wireType) {
        varint(((long) field << 3) | wireType);
    }

    private void varint(long value) {
        reserve(MAX_VARINT_BYTES);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[size++] = (byte) ((rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    private static int varintSize(int value) {
        return Math.max(1, (Integer.SIZE - Integer.numberOfLeadingZeros(value) + 6) / 7);
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
        }
    }
}
