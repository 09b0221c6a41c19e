package dev.kaptan.state.postgres;

import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/**
 * The cluster-wide state shared by all instances.
 *
 * @param swept the revision up to which superseded rows have been deleted
 * @param lineage see {@link LostCommitGuard}; null until an instance has started
 */
@Table("cluster")
record ClusterRow(
        @Id boolean onlyRow,
        long id,
        long term,
        long leader,
        long swept,
        @Nullable String lineage) {}
