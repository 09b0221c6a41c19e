package dev.kaptan.state.postgres;

import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

import java.util.List;

/** Repository of the commands that are broadcast to all instances. */
interface BroadcastCommandRepository
        extends Repository<BroadcastCommandRow, BroadcastCommandRow.AnnouncementId> {

    @Query("SELECT * FROM #{#qualifiedTableName} WHERE batch > :batch ORDER BY batch, ordinal")
    List<BroadcastCommandRow> after(long batch);

    @Modifying
    @Query(
            "INSERT INTO #{#qualifiedTableName} (batch, ordinal, command)"
                    + " VALUES (:batch, :ordinal, :command)")
    void add(long batch, int ordinal, byte[] command);

    @Modifying
    @Query("DELETE FROM #{#qualifiedTableName} WHERE batch < :batch")
    int trim(long batch);
}
