package dev.kaptan.runtime.adapter;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** Decompresses image layers, which engines store either plain or compressed. */
public final class LayerStreams {
    private static final int GZIP = 0x1f8b;
    private static final int ZSTANDARD = 0x28b5;
    private static final int BUFFER = 1 << 16;

    private LayerStreams() {}

    /**
     * Returns the uncompressed stream.
     *
     * @throws IOException if the compression is not supported
     */
    public static InputStream decompress(InputStream layer) throws IOException {
        var buffered = new BufferedInputStream(layer, BUFFER);
        buffered.mark(2);
        int magic = buffered.read() << 8 | buffered.read();
        buffered.reset();
        return switch (magic) {
            case GZIP -> new GZIPInputStream(buffered, BUFFER);
            case ZSTANDARD ->
                    throw new IOException(
                            "a layer is compressed with zstd, which is not supported");
            default -> buffered;
        };
    }
}
