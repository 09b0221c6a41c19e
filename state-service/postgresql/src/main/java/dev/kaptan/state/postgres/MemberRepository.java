package dev.kaptan.state.postgres;

import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

import java.util.List;
import java.util.UUID;

/** Repository of the instances. One without a heartbeat for {@code silence} ms counts as gone. */
interface MemberRepository extends Repository<MemberRow, Long> {
    String SILENT = "m.seen < now() - :silence * interval '1 millisecond'";

    @Query(
            "SELECT id, name, address FROM #{#qualifiedTableName} m WHERE NOT "
                    + SILENT
                    + " ORDER BY name")
    List<MemberRow> live(long silence);

    /**
     * Records a heartbeat, and returns false if another run that is not silent has the ID. The
     * transaction is not synced to disk, because the next heartbeat replaces a lost one.
     */
    @Modifying
    @Query(
            """
            INSERT INTO #{#qualifiedTableName} AS m (id, name, address, run)
            SELECT :id, :name, :address, :run WHERE set_config('synchronous_commit', 'off', true) IS NOT NULL
            ON CONFLICT (id) DO UPDATE SET address = :address, run = :run, seen = now()
            WHERE m.run = :run OR
            """
                    + SILENT)
    boolean beat(long id, String name, String address, UUID run, long silence);

    @Modifying
    @Query("DELETE FROM #{#qualifiedTableName} WHERE run = :run")
    void remove(UUID run);

    /** Does not wait for an instance that has frozen during its heartbeat. */
    @Modifying
    @Query(
            "DELETE FROM #{#qualifiedTableName} WHERE id IN (SELECT id FROM #{#qualifiedTableName}"
                    + " m WHERE "
                    + SILENT
                    + " FOR UPDATE SKIP LOCKED)")
    void removeSilent(long silence);
}
