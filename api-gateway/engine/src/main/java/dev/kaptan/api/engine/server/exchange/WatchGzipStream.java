package dev.kaptan.api.engine.server.exchange;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * A gzip stream (RFC 1952) that compresses only what precedes its first flush: the initial events
 * of a watch. Later events go out as stored blocks, because a {@code GZIPOutputStream} would hold
 * 256 KiB for as long as the watch lasts.
 */
final class WatchGzipStream extends OutputStream {

    private static final byte[] HEADER = {
        0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, -1
    };
    private static final int MAX_STORED_BYTES = 0xffff;
    private static final int BUFFER_BYTES = 16 * 1024;

    private final OutputStream out;
    private final CRC32 checksum = new CRC32();
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
    private @Nullable DeflaterOutputStream compressing;
    private int length;

    WatchGzipStream(OutputStream out) throws IOException {
        this.out = out;
        out.write(HEADER);
        compressing = new DeflaterOutputStream(out, deflater, BUFFER_BYTES, true);
    }

    @Override
    public void write(int next) throws IOException {
        write(new byte[] {(byte) next});
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        checksum.update(bytes, offset, count);
        length += count;
        if (compressing != null) {
            compressing.write(bytes, offset, count);
            return;
        }
        for (int done = 0; done < count; done += MAX_STORED_BYTES) {
            int part = Math.min(count - done, MAX_STORED_BYTES);
            startStoredBlock(part, false);
            out.write(bytes, offset + done, part);
        }
    }

    /** See RFC 1951, section 3.2.4. */
    private void startStoredBlock(int size, boolean last) throws IOException {
        out.write(
                littleEndian(5)
                        .put((byte) (last ? 1 : 0))
                        .putShort((short) size)
                        .putShort((short) ~size)
                        .array());
    }

    @Override
    public void flush() throws IOException {
        if (compressing == null) {
            startStoredBlock(0, false); // Go's reader delivers nothing before an empty block
            out.flush();
        } else {
            compressing.flush(); // ends on a byte boundary, where another block may start
            close();
        }
    }

    /** Ends the stream with its checksum. */
    void finish() throws IOException {
        flush();
        startStoredBlock(0, true);
        out.write(littleEndian(8).putInt((int) checksum.getValue()).putInt(length).array());
    }

    /** Frees the compressor, and leaves the response open. */
    @Override
    public void close() {
        compressing = null;
        deflater.end();
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
