package dev.kaptan.runtime.tar;

import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.XZInputStream;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** Decompresses untrusted image layers and archives, with bounded memory. */
public final class CompressedStreams {

    private static final int BUFFER = 1 << 16;

    /** Enough for {@code xz -9}. */
    private static final int XZ_MEMORY_KIB = 66 << 10;

    private CompressedStreams() {}

    /** Recognizes gzip, zstd, xz and bzip2 by their content. Anything else is passed through. */
    public static InputStream decompress(InputStream source) throws IOException {
        var in = new BufferedInputStream(source, BUFFER);
        return switch (formatOf(in)) {
            case CompressorStreamFactory.GZIP -> new GZIPInputStream(in, BUFFER);
            case CompressorStreamFactory.ZSTANDARD -> ZstdFrames.decompress(in);
            case CompressorStreamFactory.XZ -> new XZInputStream(in, XZ_MEMORY_KIB);
            case CompressorStreamFactory.BZIP2 -> new BZip2CompressorInputStream(in, true);
            default -> in;
        };
    }

    /** A tar archive starts with a file's name, which may look like a signature. */
    private static String formatOf(BufferedInputStream in) throws IOException {
        in.mark(TarConstants.DEFAULT_RCDSIZE);
        var header = in.readNBytes(TarConstants.DEFAULT_RCDSIZE);
        in.reset();
        try {
            return TarArchiveInputStream.matches(header, header.length)
                    ? ""
                    : CompressorStreamFactory.detect(in);
        } catch (CompressorException uncompressed) {
            return "";
        }
    }
}
