package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.DigestOutputStream;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/**
 * A large document that is kept as compressed fragments, which all responses share. A gzip response
 * streams the fragments as they are; other responses inflate them through a small buffer.
 */
final class CompressedDocument implements Content {

    /** The gzip header (RFC 1952, 2.3): deflate, no flags, no timestamp, unknown OS. */
    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};

    /** An empty final block, which ends the deflate stream. */
    private static final byte[] FINAL_BLOCK = {3, 0};

    private final List<DeflatedFragment> fragments;
    private final long length;
    private final String hash;
    private final byte[] gzipTrailer;

    CompressedDocument(List<DeflatedFragment> fragments) {
        this.fragments = List.copyOf(fragments);
        this.length = fragments.stream().mapToLong(DeflatedFragment::length).sum();
        var digest = DocumentHashes.entityTagDigest();
        var crc = new CRC32();
        try {
            DeflatedFragment.inflate(
                    fragments,
                    new CheckedOutputStream(
                            new DigestOutputStream(OutputStream.nullOutputStream(), digest), crc));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.hash = DocumentHashes.entityTag(digest);
        this.gzipTrailer =
                ByteBuffer.allocate(FINAL_BLOCK.length + 2 * Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(FINAL_BLOCK)
                        .putInt((int) crc.getValue())
                        .putInt((int) length)
                        .array();
    }

    /** The entity tag of the uncompressed bytes. */
    String hash() {
        return hash;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        DeflatedFragment.inflate(fragments, out);
    }

    /** Returns 0, because the fragments are shared and use no memory per response. */
    @Override
    public long memory() {
        return 0;
    }

    @Override
    public Content gzipped() {
        return new Content() {
            @Override
            public long length() {
                long blocks = fragments.stream().mapToLong(each -> each.blocks().length).sum();
                return GZIP_HEADER.length + blocks + gzipTrailer.length;
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                out.write(GZIP_HEADER);
                for (DeflatedFragment fragment : fragments) {
                    out.write(fragment.blocks());
                    Thread.yield();
                }
                out.write(gzipTrailer);
            }
        };
    }
}
