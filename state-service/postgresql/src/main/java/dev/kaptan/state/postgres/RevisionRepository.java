package dev.kaptan.state.postgres;

import org.jspecify.annotations.Nullable;
import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

import java.util.stream.Stream;

/** Repository of key changes. Rows are never updated. */
interface RevisionRepository extends Repository<RevisionRow, RevisionRow.RevisionId> {

    /** Streams the rows of a revision range. Read and close the stream within a transaction. */
    @Query(
            "SELECT * FROM #{#qualifiedTableName} WHERE revision > :after AND revision <= :upTo"
                    + " ORDER BY revision, ordinal")
    Stream<RevisionRow> between(long after, long upTo);

    /** Returns the revision of the row that follows so many rows after a revision, or null. */
    @Query(
            "SELECT revision FROM #{#qualifiedTableName} WHERE revision > :after ORDER BY revision"
                    + " OFFSET :rows LIMIT 1")
    @Nullable Long revisionAfter(long after, int rows);

    /** Deletes the rows superseded by revisions in ({@code after}, {@code upTo}]. */
    @Modifying
    @Query(
            """
            DELETE FROM #{#qualifiedTableName} old
            USING #{#qualifiedTableName} new
            WHERE new.revision > :after AND new.revision <= :upTo
              AND old.revision = new.supersedes AND old.key = new.key
              AND (old.revision, old.ordinal) < (new.revision, new.ordinal)
            """)
    int deleteSuperseded(long after, long upTo);

    /**
     * Deletes the rows that record key deletions. Call {@link #deleteSuperseded} first, or the
     * keys' older rows would reappear.
     */
    @Modifying
    @Query(
            "DELETE FROM #{#qualifiedTableName} WHERE revision >= :after AND revision < :before AND"
                    + " deleted")
    int deleteTombstones(long after, long before);
}
