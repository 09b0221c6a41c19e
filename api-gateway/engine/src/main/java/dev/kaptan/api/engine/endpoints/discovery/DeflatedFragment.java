package dev.kaptan.api.engine.endpoints.discovery;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Bytes compressed into deflate blocks (RFC 1951) that end on a byte boundary, refer to no earlier
 * data and are not final. Concatenated fragments therefore form one valid stream.
 *
 * @param length the uncompressed length in bytes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record DeflatedFragment(byte[] blocks, int length) {

    private static final int CHUNK_BYTES = 32 * 1024;

    static DeflatedFragment of(byte[] bytes) {
        var deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflater.setInput(bytes);
            var blocks = new ByteArrayOutputStream();
            var chunk = new byte[CHUNK_BYTES];
            int count;
            do {
                count = deflater.deflate(chunk, 0, chunk.length, Deflater.SYNC_FLUSH);
                blocks.write(chunk, 0, count);
            } while (count == chunk.length);
            return new DeflatedFragment(blocks.toByteArray(), bytes.length);
        } finally {
            deflater.end();
        }
    }

    /** Writes the uncompressed bytes of the fragments in order. */
    static void inflate(List<DeflatedFragment> fragments, OutputStream out) throws IOException {
        var inflater = new Inflater(true);
        try {
            var chunk = new byte[CHUNK_BYTES];
            for (DeflatedFragment fragment : fragments) {
                inflater.setInput(fragment.blocks);
                for (int count = inflater.inflate(chunk);
                        count > 0;
                        count = inflater.inflate(chunk)) {
                    out.write(chunk, 0, count);
                    // Yields, because writes to a fast client never block and virtual threads are
                    // not preempted.
                    Thread.yield();
                }
            }
        } catch (DataFormatException e) {
            throw new IllegalStateException("a cached fragment is damaged", e);
        } finally {
            inflater.end();
        }
    }
}
