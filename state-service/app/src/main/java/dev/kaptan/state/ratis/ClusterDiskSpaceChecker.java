package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Checks that a log entry fits on this member's disk. On the leader, also checks that it fits on
 * the disks of a majority.
 *
 * <p>A follower with a full disk rejects entries ({@link DiskSpaceInterceptor}) and reports this to
 * its leader, which would otherwise see only an unresponsive follower.
 */
final class ClusterDiskSpaceChecker {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiskSpaceChecker.class);

    /**
     * How long a follower's full-disk report stays valid. The follower repeats it whenever it
     * rejects entries.
     */
    private static final Duration REPORT_TTL = Duration.ofSeconds(5);

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

    private final DiskSpaceGuard local;
    private final PeerClient peers;
    private final Map<RaftPeerId, Long> fullAt = new ConcurrentHashMap<>();
    private final AtomicLong nextReportAt = new AtomicLong(System.nanoTime());
    private volatile long noMajorityUntil = System.nanoTime();
    private volatile @Nullable RaftGroupView raft;

    ClusterDiskSpaceChecker(DiskSpaceGuard local, PeerClient peers) {
        this.local = local;
        this.peers = peers;
    }

    DiskSpaceGuard local() {
        return local;
    }

    /** Sets the Raft group, which is needed to identify members. */
    void attach(RaftGroupView group) {
        raft = group;
    }

    /**
     * Throws {@link ReplicatedLogException} if the next entry would block or fail for lack of disk
     * space.
     */
    void requireSpace() {
        local.requireSpace();
        if (noMajorityUntil - System.nanoTime() > 0) {
            throw ReplicatedLogException.noSpace();
        }
    }

    /**
     * Reports to the leader that its entries do not fit on this member's disk. Returns immediately.
     */
    void reportFullDisk(RaftPeerId leader) {
        var group = raft;
        var address = group == null ? null : group.addressOf(leader);
        if (group != null && address != null && isReportDue()) {
            var self = group.self().toString().getBytes(StandardCharsets.UTF_8);
            // The response is ignored because the report is repeated.
            peers.call(address, PeerCallType.DISK_FULL, self, REPORT_INTERVAL);
        }
    }

    /** Records a follower's report that its disk is full. */
    void onFollowerDiskFull(RaftPeerId member) {
        var group = raft;
        if (group == null) {
            return;
        }
        long now = System.nanoTime();
        fullAt.put(member, now);
        fullAt.values().removeIf(at -> now - at > REPORT_TTL.toNanos());
        if (!group.hasQuorum(peer -> !fullAt.containsKey(peer))) {
            if (now - noMajorityUntil >= 0) {
                LOG.error(
                        "the disks of {} have no space for entries, so writes are rejected; free up"
                                + " disk space",
                        fullAt.keySet());
            }
            noMajorityUntil = now + REPORT_TTL.toNanos();
        }
    }

    private boolean isReportDue() {
        long now = System.nanoTime();
        long due = nextReportAt.get();
        return now - due >= 0 && nextReportAt.compareAndSet(due, now + REPORT_INTERVAL.toNanos());
    }
}
