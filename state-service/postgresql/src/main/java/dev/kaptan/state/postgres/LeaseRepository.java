package dev.kaptan.state.postgres;

import org.jspecify.annotations.Nullable;
import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

import java.util.Collection;
import java.util.List;

/** Repository of leases. Expiry is based on the database's clock. */
interface LeaseRepository extends Repository<LeaseRow, Long> {

    @Query(
            "SELECT id, ttl, batch, revoked FROM #{#qualifiedTableName} WHERE batch > :batch ORDER"
                    + " BY batch, id")
    List<LeaseRow> changedAfter(long batch);

    @Modifying
    @Query(
            """
            INSERT INTO #{#qualifiedTableName} (id, ttl, batch) VALUES (:id, :ttl, :batch)
            ON CONFLICT (id) DO UPDATE
            SET ttl = :ttl, batch = :batch, revoked = false, expired = false, renewed = now()
            """)
    void grant(long id, long ttl, long batch);

    @Modifying
    @Query("UPDATE #{#qualifiedTableName} SET batch = :batch, revoked = true WHERE id = :id")
    void revoke(long id, long batch);

    /**
     * Renews the leases and returns those that still exist. The update is not synced to disk,
     * because a new leader renews all leases after a crash.
     */
    @Query(
            """
            UPDATE #{#qualifiedTableName} SET renewed = now() WHERE id IN (:ids) AND NOT revoked AND NOT expired
              AND set_config('synchronous_commit', 'off', true) IS NOT NULL
            RETURNING id
            """)
    List<Long> renew(Collection<Long> ids);

    @Modifying
    @Query("UPDATE #{#qualifiedTableName} SET renewed = now() WHERE NOT revoked AND NOT expired")
    int renewAll();

    /**
     * Marks overdue leases as expired. A concurrent renewal either commits first and keeps the
     * lease alive, or fails.
     */
    @Modifying
    @Query(
            """
            UPDATE #{#qualifiedTableName} SET expired = true
            WHERE NOT revoked AND NOT expired
              AND renewed < now() - (ttl + least(ttl * :slack, 1)) * interval '1 second'
            """)
    int expire(double slack);

    @Query("SELECT id FROM #{#qualifiedTableName} WHERE expired AND NOT revoked")
    List<Long> expired();

    @Query(
            """
            SELECT floor(ttl - extract(epoch FROM now() - renewed))::bigint FROM #{#qualifiedTableName}
            WHERE id = :id AND NOT revoked
            """)
    @Nullable Long remainingSeconds(long id);

    @Modifying
    @Query("DELETE FROM #{#qualifiedTableName} WHERE revoked AND batch < :batch")
    int trim(long batch);
}
