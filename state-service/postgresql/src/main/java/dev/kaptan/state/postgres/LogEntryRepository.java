package dev.kaptan.state.postgres;

import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

import java.util.Optional;

/** Repository of log entries. */
interface LogEntryRepository extends Repository<LogEntryRow, Long> {

    Optional<LogEntryRow> findById(long index);

    /** Does not check the server. Use {@link LogHead} for anything that a client will see. */
    @Query("SELECT * FROM #{#qualifiedTableName} ORDER BY index DESC LIMIT 1")
    LogEntryRow newest();

    @Modifying
    @Query(
            "INSERT INTO #{#qualifiedTableName} VALUES (:index, gen_random_uuid(), :revision,"
                    + " :revision)")
    void addCompactedAt(long index, long revision);

    @Query("SELECT min(index) FROM #{#qualifiedTableName}")
    long oldestIndex();

    @Modifying
    @Query("DELETE FROM #{#qualifiedTableName} WHERE index < :index")
    int trim(long index);
}
