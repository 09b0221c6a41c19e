package dev.kaptan.state.postgres;

import dev.kaptan.state.mvcc.KeyChange;
import dev.kaptan.state.mvcc.KeyValue;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.relational.core.mapping.Table;

/** A change of a key. */
@Table("revision")
record RevisionRow(
        @Id @Embedded(onEmpty = Embedded.OnEmpty.USE_NULL) RevisionId place,
        byte[] key,
        byte[] value,
        long createRevision,
        long version,
        long lease,
        boolean deleted,
        long supersedes) {

    /** Which revision it belongs to, and after how many of the same. */
    record RevisionId(long revision, int ordinal) {}

    KeyChange change() {
        return deleted
                ? KeyChange.deletion(key, place.revision())
                : KeyChange.put(
                        new KeyValue(key, value, createRevision, place.revision(), version, lease));
    }
}
