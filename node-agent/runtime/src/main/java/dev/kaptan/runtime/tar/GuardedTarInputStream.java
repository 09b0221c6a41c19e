package dev.kaptan.runtime.tar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/**
 * A tar stream that validates each header before commons-compress parses it. The library ignores
 * checksums and does not limit the number or size of extended headers and sparse maps.
 */
final class GuardedTarInputStream extends TarArchiveInputStream {
    private static final int BLOCK = 512;
    private static final int MAX_HEADER_BYTES = 1 << 20;

    /**
     * The limit on headers per entry. A valid entry needs at most four: pax, long name, long link
     * and the regular header.
     */
    private static final int MAX_HEADERS_PER_ENTRY = 8;

    private int headers;

    GuardedTarInputStream(InputStream in) {
        super(new BufferedInputStream(in), "UTF-8");
    }

    @Override
    protected byte @Nullable [] readRecord() throws IOException {
        while (true) {
            byte[] record = in.readNBytes(BLOCK);
            if (record.length == 0 || Arrays.equals(record, new byte[record.length])) {
                return null;
            }
            var header = parse(record);
            if (header.isOldGNUSparse()) {
                throw sparse();
            }
            if (!isExtension(header)) {
                headers = 0;
                return record;
            }
            if (header.getSize() > MAX_HEADER_BYTES) {
                throw new IOException("a header of the archive has " + header.getSize() + " bytes");
            }
            int padded = Math.ceilDiv((int) header.getSize(), BLOCK) * BLOCK;
            if (header.isGlobalPaxHeader() || (header.isPaxHeader() && isSuperseded(padded))) {
                in.skipNBytes(padded);
            } else if (++headers > MAX_HEADERS_PER_ENTRY) {
                throw new IOException("an entry of the archive has too many headers");
            } else {
                return record;
            }
        }
    }

    private static boolean isExtension(TarArchiveEntry header) {
        return header.isPaxHeader()
                || header.isGlobalPaxHeader()
                || header.isGNULongNameEntry()
                || header.isGNULongLinkEntry();
    }

    /**
     * Returns whether another pax header follows the current one. Only the last one applies, as in
     * container engines.
     */
    private boolean isSuperseded(int length) throws IOException {
        in.mark(length + BLOCK);
        var records = new String(in.readNBytes(length), ISO_8859_1);
        byte[] next = in.readNBytes(BLOCK);
        in.reset();
        if (records.contains(" GNU.sparse.")) {
            throw sparse();
        }
        return parse(next).isPaxHeader();
    }

    private static TarArchiveEntry parse(byte[] record) throws IOException {
        try {
            var header = record.length == BLOCK ? new TarArchiveEntry(record) : null;
            if (header != null && header.isCheckSumOK()) {
                return header;
            }
        } catch (UncheckedIOException | IllegalArgumentException malformedField) {
            // Fall through to the same error as for a wrong checksum.
        }
        throw new IOException("not a tar archive, or a corrupt one");
    }

    private static IOException sparse() {
        return new IOException("the archive has sparse files, which are not supported");
    }
}
