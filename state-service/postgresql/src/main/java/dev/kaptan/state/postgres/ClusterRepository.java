package dev.kaptan.state.postgres;

import org.springframework.data.jdbc.repository.query.Modifying;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

import java.time.OffsetDateTime;

/** Repository for the single cluster row. */
interface ClusterRepository extends Repository<ClusterRow, Boolean> {

    @Query("SELECT only_row, id, term, leader, swept, lineage FROM #{#qualifiedTableName}")
    ClusterRow read();

    @Modifying
    @Query("UPDATE #{#qualifiedTableName} SET swept = :revision WHERE swept < :revision")
    int sweptTo(long revision);

    /** Returns false if another instance has succeeded the leader first. */
    @Modifying
    @Query("UPDATE #{#qualifiedTableName} SET term = term + 1, leader = :member WHERE term = :term")
    boolean becomeLeader(long member, long term);

    @Modifying
    @Query("UPDATE #{#qualifiedTableName} SET leader = 0 WHERE leader = :member")
    void resign(long member);

    @Modifying
    @Query(
            "UPDATE #{#qualifiedTableName} SET server_started = :started, table_oid = tableoid,"
                    + " lineage = :lineage")
    void recordServer(OffsetDateTime started, String lineage);
}
