package dev.kaptan.runtime.tar;

import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.XZInputStream;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;

/** Decompresses untrusted image layers and archives, with bounded memory. */
public final class CompressedStreams {

    private static final int BUFFER = 1 << 16;
    private static final int MAGIC_BYTES = 10;

    /** Enough for {@code xz -9}. */
    private static final int XZ_MEMORY_KIB = 66 << 10;

    private CompressedStreams() {}

    /** Recognizes gzip, zstd, xz and bzip2 by their content. Anything else is passed through. */
    public static InputStream decompress(InputStream source) throws IOException {
        var in = new BufferedInputStream(source, BUFFER);
        in.mark(MAGIC_BYTES);
        var magic = HexFormat.of().formatHex(in.readNBytes(MAGIC_BYTES));
        in.reset();
        if (magic.startsWith("1f8b")) {
            return new GZIPInputStream(in, BUFFER);
        }
        if (magic.matches("(28b52ffd|5.2a4d18).*")) {
            return ZstdFrames.decompress(in);
        }
        if (magic.startsWith("fd377a585a00")) {
            return new XZInputStream(in, XZ_MEMORY_KIB);
        }
        // A tar archive starts with a name, which may be "BZh", so the first block must match too.
        return magic.matches("425a683.314159265359")
                ? new BZip2CompressorInputStream(in, true)
                : in;
    }
}
