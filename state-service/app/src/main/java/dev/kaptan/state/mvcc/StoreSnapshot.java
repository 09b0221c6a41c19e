package dev.kaptan.state.mvcc;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * A point-in-time copy of the store. Taking it is cheap because the store's state is immutable, and
 * it can be written while commands are applied.
 *
 * <p>Format: a magic number, the keys at the oldest retained revision, the events of every later
 * revision, the leases, the users and alarms, and a CRC-32C of all preceding bytes. All integers
 * are big-endian.
 */
public final class StoreSnapshot {

    static final byte[] MAGIC = "KAPTANS2".getBytes(StandardCharsets.US_ASCII);

    /** The magic number of the first format, which lacks users and alarms. It can still be read. */
    static final byte[] V1_MAGIC = "KAPTANS1".getBytes(StandardCharsets.US_ASCII);

    static final int PUT = 1;
    static final int DELETE = 2;

    private final MvccState state;
    private final Revision oldest;
    private final List<List<KeyEvent>> later;

    StoreSnapshot(MvccState state, Revision oldest, List<List<KeyEvent>> later) {
        this.state = state;
        this.oldest = oldest;
        this.later = later;
    }

    /** Takes a snapshot. May be called on any thread while commands are applied. */
    public static StoreSnapshot of(MvccStore store) {
        while (true) {
            var state = store.state();
            try {
                return store.history().snapshotOf(state);
            } catch (RequestRejectedException compacted) {
                // The revision was compacted concurrently; retry with the latest state.
            }
        }
    }

    /** Returns the store's revision at the time of the snapshot. */
    public long revision() {
        return state.head().number();
    }

    /**
     * Returns a checksum of all replicated state. It is equal on all members at the same applied
     * index.
     */
    public int checksum() throws IOException {
        var checked = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C());
        try (var out = new BufferedOutputStream(checked)) {
            writeTo(out);
        }
        return (int) checked.getChecksum().getValue();
    }

    /** Writes the snapshot; the caller buffers, flushes and closes the stream. */
    public void writeTo(OutputStream target) throws IOException {
        var checked = new CheckedOutputStream(target, new CRC32C());
        var out = new DataOutputStream(checked);
        out.write(MAGIC);
        writeBase(out, oldest);
        out.writeInt(later.size());
        for (var events : later) {
            writeEvents(out, events);
        }
        writeLeases(out);
        writeBytes(out, AdminStateCodec.encode(state));
        out.writeInt((int) checked.getChecksum().getValue());
    }

    private static void writeBase(DataOutputStream out, Revision base) throws IOException {
        out.writeLong(base.number());
        out.writeInt(base.keys().size());
        for (var entry : base.keys().values()) {
            out.writeLong(entry.modRevision());
            writeEntry(out, entry);
        }
        writeEvents(out, base.events());
    }

    private static void writeEvents(DataOutputStream out, List<KeyEvent> events)
            throws IOException {
        out.writeInt(events.size());
        for (var event : events) {
            out.writeByte(event instanceof KeyEvent.Put ? PUT : DELETE);
            writeEntry(out, event.entry());
        }
    }

    private static void writeEntry(DataOutputStream out, KeyValue entry) throws IOException {
        writeBytes(out, entry.key());
        writeBytes(out, entry.value());
        out.writeLong(entry.createRevision());
        out.writeLong(entry.version());
        out.writeLong(entry.lease());
    }

    private void writeLeases(DataOutputStream out) throws IOException {
        out.writeInt(state.leases().size());
        for (var lease : state.leases().values()) {
            out.writeLong(lease.id());
            out.writeLong(lease.ttlSeconds());
        }
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
