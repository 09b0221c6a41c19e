package dev.kaptan.runtime.tar;

import io.airlift.compress.MalformedInputException;
import io.airlift.compress.zstd.ZstdInputStream;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Adapts the frames of a zstd stream (RFC 8878) to aircompressor's decoder. That fails on skippable
 * frames, which {@code zstd:chunked} and pzstd write, and on windows above 8 MiB. For a single
 * segment, however, it allocates whatever size the header claims. So each frame is declared a
 * single segment of the size of its window, which is checked here.
 */
final class ZstdFrames extends InputStream {

    private static final int MAGIC = 0xFD2FB528;
    private static final int SKIPPABLE_MAGIC = 0x184D2A50;

    /** The largest window of the encoder in BuildKit and Podman, and that of {@code zstd -20}. */
    private static final long MAX_WINDOW = 32 << 20;

    private static final int MAX_BLOCK = 128 << 10;
    private static final int RLE_BLOCK = 1;

    private static final int DICTIONARY = 0x03;
    private static final int CHECKSUM = 0x04;
    private static final int SINGLE_SEGMENT = 0x20;
    private static final int FOUR_BYTE_SIZE = 0x80;

    private final InputStream in;
    private InputStream pending = InputStream.nullInputStream();
    private boolean inFrame;
    private int checksumBytes;

    private ZstdFrames(InputStream in) {
        this.in = in;
    }

    /**
     * @param in must support {@link InputStream#mark}
     */
    static InputStream decompress(InputStream in) {
        return new ZstdInputStream(new ZstdFrames(in)) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                try {
                    return super.read(buffer, offset, length);
                } catch (MalformedInputException
                        | IllegalStateException
                        | IndexOutOfBoundsException e) {
                    throw new IOException("the zstd data is corrupt: " + e.getMessage(), e);
                }
            }
        };
    }

    @Override
    public int read() throws IOException {
        return fill() ? pending.read() : -1;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return fill() ? pending.read(buffer, offset, length) : -1;
    }

    private boolean fill() throws IOException {
        while (pending.available() == 0) {
            in.mark(1);
            if (!inFrame && in.read() < 0) {
                return false;
            }
            in.reset();
            pending = new ByteArrayInputStream(inFrame ? block() : frameHeader());
        }
        return true;
    }

    /** Returns nothing for a skippable frame. */
    private byte[] frameHeader() throws IOException {
        int magic = (int) number(4);
        if ((magic & ~0xf) == SKIPPABLE_MAGIC) {
            in.skipNBytes(number(4));
            return new byte[0];
        }
        int descriptor = (int) number(1);
        if (magic != MAGIC || (descriptor & DICTIONARY) != 0) {
            throw new IOException("the zstd data is corrupt, or needs a dictionary");
        }
        long window = window(descriptor);
        if (window > MAX_WINDOW) {
            throw new IOException(
                    "the zstd data needs a window of more than 32 MiB: compress it without --long"
                            + " and --ultra");
        }
        inFrame = true;
        checksumBytes = (descriptor & CHECKSUM) == 0 ? 0 : 4;
        return littleEndian(9)
                .putInt(MAGIC)
                .put((byte) (FOUR_BYTE_SIZE | SINGLE_SEGMENT | (descriptor & CHECKSUM)))
                .putInt((int) window)
                .array();
    }

    /** Reads the rest of a frame's header, and returns how far back its blocks may refer. */
    private long window(int descriptor) throws IOException {
        boolean single = (descriptor & SINGLE_SEGMENT) != 0;
        long window = Long.MAX_VALUE;
        if (!single) {
            long code = number(1);
            window = (8 + (code & 7)) << (7 + (code >> 3));
        }
        int sizeBytes = 1 << (descriptor >> 6);
        if (sizeBytes == 1 && !single) {
            return window;
        }
        long size = number(sizeBytes) + (sizeBytes == 2 ? 256 : 0);
        return size < 0 ? window : Math.min(window, size);
    }

    /** Returns a block with its header, and the frame's checksum after the last one. */
    private byte[] block() throws IOException {
        int header = (int) number(3);
        if (header >> 3 > MAX_BLOCK) {
            throw new IOException("the zstd data is corrupt: a block is too large");
        }
        inFrame = (header & 1) == 0;
        int size =
                ((header >> 1 & 3) == RLE_BLOCK ? 1 : header >> 3) + (inFrame ? 0 : checksumBytes);
        return littleEndian(3 + size)
                .putShort((short) header)
                .put((byte) (header >> 16))
                .put(bytes(size))
                .array();
    }

    private long number(int length) throws IOException {
        return littleEndian(Long.BYTES).put(bytes(length)).getLong(0);
    }

    private byte[] bytes(int length) throws IOException {
        var bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the zstd data is incomplete");
        }
        return bytes;
    }

    private static ByteBuffer littleEndian(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
