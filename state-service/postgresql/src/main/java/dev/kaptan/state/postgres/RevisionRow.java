package dev.kaptan.state.postgres;

import dev.kaptan.state.mvcc.KeyChange;
import dev.kaptan.state.mvcc.KeyValue;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.relational.core.mapping.Table;

/** A row that records one change to a key. */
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

    /** The revision that the change belongs to, and its position within that revision. */
    record RevisionId(long revision, int ordinal) {}

    KeyChange change() {
        return deleted
                ? KeyChange.deletion(key, place.revision())
                : KeyChange.put(
                        new KeyValue(key, value, createRevision, place.revision(), version, lease));
    }
}
