package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * Restores a store from the output of {@link StoreSnapshot}. Throws {@link IOException} if the
 * snapshot is corrupt.
 */
public final class SnapshotReader {

    private final CheckedInputStream checked;
    private final DataInputStream in;

    private SnapshotReader(InputStream source) {
        checked = new CheckedInputStream(source, new CRC32C());
        in = new DataInputStream(checked);
    }

    /** Reads a snapshot and returns the restored store. The caller buffers the stream. */
    public static MvccStore read(InputStream source) throws IOException {
        return new SnapshotReader(source).store();
    }

    private MvccStore store() throws IOException {
        boolean first = isV1Format();
        var head = readBase();
        var history = new RevisionHistory(head);
        for (int left = in.readInt(); left > 0; left--) {
            head = head.next(readEvents(head.number() + 1, head.keys()));
            history.append(head);
        }
        var leases = readLeases();
        var administration = first ? null : readBytes();
        verifyChecksum();

        var attachments = OrderStatisticTree.<byte[], byte[]>empty(KeyRange.ORDER);
        long live = 0;
        for (var entry : head.keys().values()) {
            live += entry.heapBytes();
            if (entry.lease() != 0) {
                attachments =
                        attachments.put(
                                MvccState.attachmentKey(entry.lease(), entry.key()), entry.key());
            }
        }
        var state = new MvccState(head, leases, attachments);
        if (administration != null) {
            state = AdminStateCodec.decode(state, administration);
        }
        return MvccStore.restored(history, state, live);
    }

    private boolean isV1Format() throws IOException {
        var magic = in.readNBytes(StoreSnapshot.MAGIC.length);
        boolean first = Arrays.equals(magic, StoreSnapshot.V1_MAGIC);
        if (!first && !Arrays.equals(magic, StoreSnapshot.MAGIC)) {
            throw new IOException("not a snapshot of the state service");
        }
        return first;
    }

    private Revision readBase() throws IOException {
        long number = in.readLong();
        int count = in.readInt();
        var keys = new ArrayList<byte[]>();
        var entries = new ArrayList<KeyValue>();
        for (int left = count; left > 0; left--) {
            var entry = readEntry(in.readLong());
            keys.add(entry.key());
            entries.add(entry);
        }
        var tree = OrderStatisticTree.ofSorted(KeyRange.ORDER, keys, entries);
        return new Revision(
                number, tree, readEvents(number, OrderStatisticTree.empty(KeyRange.ORDER)));
    }

    private List<KeyEvent> readEvents(long number, OrderStatisticTree<byte[], KeyValue> before)
            throws IOException {
        var events = new ArrayList<KeyEvent>(1);
        for (int left = in.readInt(); left > 0; left--) {
            byte kind = in.readByte();
            var entry = readEntry(number);
            var previous = before.get(entry.key());
            events.add(
                    kind == StoreSnapshot.PUT
                            ? new KeyEvent.Put(entry, previous)
                            : new KeyEvent.Delete(entry, previous));
        }
        return List.copyOf(events);
    }

    private KeyValue readEntry(long modRevision) throws IOException {
        var key = readBytes();
        var value = readBytes();
        long createRevision = in.readLong();
        long version = in.readLong();
        return new KeyValue(key, value, createRevision, modRevision, version, in.readLong());
    }

    private OrderStatisticTree<byte[], MvccState.Lease> readLeases() throws IOException {
        var leases = OrderStatisticTree.<byte[], MvccState.Lease>empty(KeyRange.ORDER);
        for (int left = in.readInt(); left > 0; left--) {
            long id = in.readLong();
            leases = leases.put(MvccState.leaseKey(id), new MvccState.Lease(id, in.readLong()));
        }
        return leases;
    }

    private byte[] readBytes() throws IOException {
        int length = in.readInt();
        var bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length) {
            throw new IOException("the snapshot is truncated");
        }
        return bytes;
    }

    private void verifyChecksum() throws IOException {
        int expected = (int) checked.getChecksum().getValue();
        if (in.readInt() != expected) {
            throw new IOException("the snapshot's checksum does not match its content");
        }
    }
}
