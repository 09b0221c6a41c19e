package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.log.PeerTrafficStats;
import dev.kaptan.state.log.RecordingStateMachine;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Tests the peer traffic counters. */
@Tag("nightly")
class PeerTrafficTest {

    private static final int ENTRIES = 30;
    private static final String LARGE = "x".repeat(100_000);
    private static final long BYTES = (long) ENTRIES * LARGE.length();

    /** Allowance for message headers, heartbeats, replies and retransmissions. */
    private static final long OVERHEAD = BYTES / 2;

    @TempDir private Path directory;
    private TestRaftGroup<Integer, RecordingStateMachine> group;

    @BeforeEach
    void start() throws IOException {
        group = new TestRaftGroup<>(directory, 1 << 20, RecordingStateMachine::new);
        group.start("a", "b", "c");
        group.leader();
    }

    @AfterEach
    void stop() {
        group.close();
    }

    /** Appends through a follower, so that peer calls are counted as well as Ratis' messages. */
    @Test
    void anEntryIsCountedBySenderAndReceiver() {
        TestRaftGroup.await("one leader leads all the time", this::entriesAreCountedUnderOneLeader);
    }

    private boolean entriesAreCountedUnderOneLeader() {
        var leader = group.leader().log();
        var follower = group.follower().log();
        long term = leader.term();
        var leaderBefore = ByteCounts.of(leader.peerTraffic());
        var followerBefore = ByteCounts.of(follower.peerTraffic());

        for (int i = 0; i < ENTRIES; i++) {
            follower.append(bytes(i + LARGE));
        }
        group.members().forEach(member -> member.log().barrier());

        var leads = ByteCounts.of(leader.peerTraffic()).since(leaderBefore);
        var follows = ByteCounts.of(follower.peerTraffic()).since(followerBefore);
        if (!leader.status().isLeader() || leader.term() != term) {
            return false;
        }
        assertThat(follows.sent()).isBetween(BYTES, BYTES + OVERHEAD);
        assertThat(leads.received()).isBetween(BYTES, BYTES + OVERHEAD);
        assertThat(leads.sent()).isBetween(2 * BYTES, 2 * BYTES + OVERHEAD);
        assertThat(follows.received()).isBetween(BYTES, BYTES + OVERHEAD);
        return true;
    }

    @Test
    void aSnapshotIsCounted() throws IOException {
        var away = group.follower().name();
        group.stop(away);
        for (int i = 0; i < ENTRIES; i++) {
            group.leader().log().append(bytes(i + LARGE));
        }
        group.leader().log().snapshot();
        long before = sentByAll();

        var back = group.restart(away);
        back.log().barrier();

        assertThat(back.host().applied()).as("the rest came as a snapshot").isLessThan(ENTRIES);
        assertThat(sentByAll() - before).isGreaterThan(BYTES);
        assertThat(back.log().peerTraffic().receivedBytes()).isGreaterThan(BYTES);
    }

    @Test
    void probesSucceedWhileMembersRespond() {
        var asking = group.leader();
        var responded = ConcurrentHashMap.<Long>newKeySet();
        var unanswered = ConcurrentHashMap.<Long>newKeySet();
        asking.log()
                .peerTraffic()
                .onProbe(
                        new PeerTrafficStats.ProbeListener() {
                            @Override
                            public void onSuccess(long member, long nanos) {
                                assertThat(nanos).isPositive();
                                responded.add(member);
                            }

                            @Override
                            public void onFailure(long member) {
                                unanswered.add(member);
                            }
                        });
        TestRaftGroup.await("both others are probed", () -> responded.equals(othersThan(asking)));
        var gone = group.follower();
        long id = gone.log().status().self().id();

        group.stop(gone.name());

        TestRaftGroup.await("it does not answer", () -> unanswered.contains(id));
    }

    private long sentByAll() {
        return group.members().stream()
                .mapToLong(each -> each.log().peerTraffic().sentBytes())
                .sum();
    }

    private Set<Long> othersThan(
            TestRaftGroup.RunningMember<Integer, RecordingStateMachine> member) {
        return group.members().stream()
                .filter(each -> each != member)
                .map(each -> each.log().status().self().id())
                .collect(Collectors.toSet());
    }

    private record ByteCounts(long received, long sent) {

        static ByteCounts of(PeerTrafficStats traffic) {
            return new ByteCounts(traffic.receivedBytes(), traffic.sentBytes());
        }

        ByteCounts since(ByteCounts before) {
            return new ByteCounts(received - before.received, sent - before.sent);
        }
    }
}
