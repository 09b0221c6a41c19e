package dev.kaptan.gateway.etcd;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Extracts the backing array of a protobuf byte string without copying it. With an in-process store
 * this is the store's own array, so each value is held only once. Neither side modifies it.
 */
final class ZeroCopyByteExtractor extends ByteOutput {

    private final int size;
    private byte @Nullable [] backingArray;

    private ZeroCopyByteExtractor(int size) {
        this.size = size;
    }

    /**
     * Returns the bytes as an array that must not be modified. Copies them if they are a slice of a
     * larger array.
     */
    static byte[] of(ByteString bytes) {
        var output = new ZeroCopyByteExtractor(bytes.size());
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, output);
        } catch (IOException e) {
            return bytes.toByteArray();
        }
        return output.backingArray == null ? bytes.toByteArray() : output.backingArray;
    }

    @Override
    public void writeLazy(byte[] value, int offset, int length) {
        if (offset == 0 && length == size && value.length == size) {
            backingArray = value;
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
