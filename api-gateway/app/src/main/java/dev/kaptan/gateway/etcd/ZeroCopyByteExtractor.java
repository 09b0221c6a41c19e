package dev.kaptan.gateway.etcd;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Takes the array out of a message's bytes instead of copying it. In one JVM with the store it is
 * the store's own array, so that both keep a value once; neither ever changes it.
 */
final class ZeroCopyByteExtractor extends ByteOutput {

    private final int size;
    private byte @Nullable [] whole;

    private ZeroCopyByteExtractor(int size) {
        this.size = size;
    }

    /** The bytes as an array, which must not be changed; a copy where they are part of another. */
    static byte[] of(ByteString bytes) {
        var output = new ZeroCopyByteExtractor(bytes.size());
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, output);
        } catch (IOException e) {
            return bytes.toByteArray();
        }
        return output.whole == null ? bytes.toByteArray() : output.whole;
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
        if (offset == 0 && length == size && value.length == size) {
            whole = value;
        }
    }

    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] value, int offset, int length) {}

    @Override
    public void write(ByteBuffer value) {}

    @Override
    public void writeLazy(ByteBuffer value) {}
}
