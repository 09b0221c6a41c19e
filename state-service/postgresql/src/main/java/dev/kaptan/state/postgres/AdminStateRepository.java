package dev.kaptan.state.postgres;

import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

import java.util.Optional;

/**
 * Repository for the single row that holds all users, roles and alarms. The row is absent until one
 * of them is created.
 */
interface AdminStateRepository extends Repository<AdminStateRow, Boolean> {

    @Query("SELECT * FROM #{#qualifiedTableName} WHERE batch > :batch")
    Optional<AdminStateRow> changedAfter(long batch);

    @Modifying
    @Query(
            """
            INSERT INTO #{#qualifiedTableName} (batch, content) VALUES (:batch, :content)
            ON CONFLICT (only_row) DO UPDATE SET batch = :batch, content = :content
            """)
    void put(long batch, byte[] content);
}
