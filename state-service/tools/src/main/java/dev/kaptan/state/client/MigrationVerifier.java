package dev.kaptan.state.client;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;

/**
 * Compares a migration's target store with its source, key by key, to detect copy errors and later
 * writes to the source. A key with a lease may be missing from the source, because it may have
 * expired there.
 */
final class MigrationVerifier {

    private final MigrationStoreClient source;
    private final MigrationStoreClient target;

    MigrationVerifier(MigrationStoreClient source, MigrationStoreClient target) {
        this.source = source;
        this.target = target;
    }

    /**
     * Compares the stores and returns the number of keys in the target. Throws {@link
     * MigrationException} at the first difference.
     */
    long run() {
        var expected = source.iterator(source.revision());
        var found = target.iterator(target.revision());
        long keys = 0;
        var desired = next(expected);
        for (var entry = next(found); entry != null; entry = next(found)) {
            keys++;
            if (desired != null && desired.getKey().equals(entry.getKey())) {
                requireSame(desired, entry);
                desired = next(expected);
            } else if (entry.getLease() == 0) {
                throw mismatch(entry.getKey(), "is in the target only");
            }
        }
        if (desired != null) {
            throw mismatch(desired.getKey(), "is in the source only");
        }
        return keys;
    }

    private static void requireSame(KeyValue desired, KeyValue found) {
        if (!desired.getValue().equals(found.getValue())
                || desired.getLease() != found.getLease()) {
            throw mismatch(found.getKey(), "differs");
        }
    }

    private static @Nullable KeyValue next(Iterator<KeyValue> entries) {
        return entries.hasNext() ? entries.next() : null;
    }

    private static MigrationException mismatch(ByteString key, String how) {
        return new MigrationException(
                "the key "
                        + key.toStringUtf8()
                        + " "
                        + how
                        + ": a client is still writing to one of the stores. Stop every gateway and"
                        + " start again with --overwrite");
    }
}
