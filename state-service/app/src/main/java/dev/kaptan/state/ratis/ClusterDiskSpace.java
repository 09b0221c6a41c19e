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
 * Decides whether an entry fits on this member's disk and, on the leader, on the disks of a majority. <p>A follower with a full disk holds back entries ({@link DiskSpaceInterceptor}) and reports that to its leader, which would otherwise only see silence.
 */
final class ClusterDiskSpace {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiskSpace.class);

    /** How long it counts that a member has said so; it says it again with the next entries. */
    private static final Duration MEMORY = Duration.ofSeconds(5);

    private static final Duration BETWEEN_WORDS = Duration.ofSeconds(1);

    private final DiskSpaceGuard own;
    private final PeerClient peers;
    private final Map<RaftPeerId, Long> fullAt = new ConcurrentHashMap<>();
    private final AtomicLong nextWord = new AtomicLong(System.nanoTime());
    private volatile long noMajorityUntil = System.nanoTime();
    private volatile @Nullable RaftGroupView raft;

    ClusterDiskSpace(DiskSpaceGuard own, PeerClient peers) {
        this.own = own;
        this.peers = peers;
    }

    /** This member's disk. */
    DiskSpaceGuard own() {
        return own;
    }

    /** From now on members can be told from each other. */
    void among(RaftGroupView group) {
        raft = group;
    }

    /**
     * Throws {@link ReplicatedLogException} where the next entry would wait for room, or fail.
     */
    void require() {
        own.require();
        if (noMajorityUntil - System.nanoTime() > 0) {
            throw ReplicatedLogException.noSpace();
        }
    }

    /** That leader's entries wait for room on this member's disk. Returns at once. */
    void waits(RaftPeerId leader) {
        var group = raft;
        var address = group == null ? null : group.addressOf(leader);
        if (group != null && address != null && isTimeForAWord()) {
            var self = group.self().toString().getBytes(StandardCharsets.UTF_8);
            // The answer does not matter: the report is repeated.
            peers.call(address, PeerCall.NO_ROOM, self, BETWEEN_WORDS);
        }
    }

    /** This member's entries wait for room on that one's disk. */
    void waitsAt(RaftPeerId member) {
        var group = raft;
        if (group == null) {
            return;
        }
        long now = System.nanoTime();
        fullAt.put(member, now);
        fullAt.values().removeIf(at -> now - at > MEMORY.toNanos());
        if (!group.majority(peer -> !fullAt.containsKey(peer))) {
            if (now - noMajorityUntil >= 0) {
                LOG.error(
                        "the disks of {} have no room for entries, writes are refused; make room",
                        fullAt.keySet());
            }
            noMajorityUntil = now + MEMORY.toNanos();
        }
    }

    private boolean isTimeForAWord() {
        long now = System.nanoTime();
        long due = nextWord.get();
        return now - due >= 0 && nextWord.compareAndSet(due, now + BETWEEN_WORDS.toNanos());
    }
}
