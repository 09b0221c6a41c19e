package dev.kaptan.state.postgres;

import dev.kaptan.state.mvcc.StagedChanges.LeaseChange;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/**
 * A lease row.
 *
 * @param batch the index of the log entry that last granted or revoked the lease
 */
@Table("lease")
record LeaseRow(@Id long id, long ttl, long batch, boolean revoked) {

    LeaseChange change() {
        return revoked ? new LeaseChange.Revoked(id) : new LeaseChange.Granted(id, ttl);
    }
}
