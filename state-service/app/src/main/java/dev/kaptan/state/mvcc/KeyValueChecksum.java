package dev.kaptan.state.mvcc;

import dev.kaptan.helpers.collection.OrderStatisticTree;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes a checksum over key-values. It is equal on all members that hold the same data. */
final class KeyValueChecksum {

    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer numbers = ByteBuffer.allocate(6 * Long.BYTES);

    private KeyValueChecksum() {}

    static int of(OrderStatisticTree<byte[], KeyValue> keys) {
        var hash = new KeyValueChecksum();
        keys.visit(
                new byte[0],
                null,
                entry -> {
                    hash.add(entry);
                    return true;
                });
        return (int) hash.checksum.getValue();
    }

    private void add(KeyValue entry) {
        checksum.update(entry.key());
        checksum.update(entry.value());
        numbers.clear();
        numbers.putLong(entry.key().length).putLong(entry.value().length);
        numbers.putLong(entry.createRevision()).putLong(entry.modRevision());
        numbers.putLong(entry.version()).putLong(entry.lease());
        checksum.update(numbers.array());
    }
}
