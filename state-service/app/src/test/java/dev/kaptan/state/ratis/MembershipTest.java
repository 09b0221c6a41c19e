package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.MembershipException.Reason;
import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLogException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Adds and removes members while entries are appended. Trap numbers refer to the design document.
 */
@Tag("nightly")
class MembershipTest {

    private static final String LARGE = "x".repeat(100_000);

    @TempDir private Path directory;
    private TestRaftGroup<Integer, RecordingStateMachine> group;

    @BeforeEach
    void start() throws IOException {
        group = new TestRaftGroup<>(directory, 1 << 20, RecordingStateMachine::new);
        group.start("a");
        TestRaftGroup.await(
                "its address is known",
                () ->
                        group.leader()
                                .log()
                                .status()
                                .members()
                                .getFirst()
                                .peerUrl()
                                .equals(group.peerUrl("a")));
    }

    @AfterEach
    void stop() {
        group.close();
    }

    /** Trap 2: Ratis rejects growing from one member to three in one step. */
    @Test
    void oneMemberGrowsToThreeWhileEntriesAreAppended() throws Exception {
        var appended = new ArrayList<String>();
        var stop = new AtomicBoolean();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var appender =
                    clients.submit(() -> {
                        for (int i = 0; !stop.get(); i++) {
                            group.member("a").log().append(bytes("e" + i));
                            appended.add("e" + i);
                        }
                        return null;
                    });
            grow("b");
            grow("c");
            stop.set(true);
            appender.get();
        }
        assertThat(appended).isNotEmpty();
        for (var member : group.members()) {
            member.log().barrier();
            assertThat(member.host().entries()).isEqualTo(appended);
            assertThat(member.log().status().members()).hasSize(3);
        }
        group.stop("a");
        assertThat(group.leader().log().append(bytes("without the first"))).isPositive();
    }

    @Test
    void anAddedMemberThatNeverStartsBlocksNoWrites() {
        var added = group.leader().log().membership().add("http://127.0.0.1:9", false);
        assertThat(group.leader().log().append(bytes("a"))).isZero();
        assertThat(group.leader().log().status().members())
                .filteredOn(each -> each.id() == added.id())
                .singleElement()
                .returns(null, LogStatus.Member::name)
                .returns("http://127.0.0.1:9", LogStatus.Member::peerUrl);
        assertRejected(Reason.PEER_URL_EXISTS, () -> add("http://127.0.0.1:9", false));
        assertRejected(Reason.BAD_PEER_URL, () -> add("127.0.0.1:9", false));
        group.leader().log().membership().remove(added.id());
        assertThat(group.leader().log().status().members()).hasSize(1);
        assertRejected(
                Reason.NOT_FOUND, () -> group.leader().log().membership().remove(added.id()));
    }

    @Test
    void aLearnerReplicatesWithoutVotingUntilItIsPromoted() throws IOException {
        group.leader().log().append(bytes("before"));
        var added = group.leader().log().membership().add(group.peerUrl("b"), true);
        assertRejected(Reason.TOO_MANY_LEARNERS, () -> add(group.peerUrl("c"), true));
        assertRejected(
                Reason.LEARNER_NOT_READY,
                () -> group.leader().log().membership().promote(added.id()));
        group.leader().log().append(bytes("without its vote"));
        var learner = group.join("b");
        TestRaftGroup.await("it takes part", () -> learner.log().status().members().size() == 2);
        learner.log().append(bytes("through the learner"));
        assertThat(learner.host().entries())
                .containsExactly("before", "without its vote", "through the learner");
        assertThat(learner.log().status().self().learner()).isTrue();
        TestRaftGroup.await(
                "it is promoted",
                () -> {
                    try {
                        learner.log().membership().promote(added.id());
                        return true;
                    } catch (MembershipException notYet) {
                        return notYet.reason() == Reason.NOT_A_LEARNER;
                    }
                });
        TestRaftGroup.await("it has a vote", () -> !learner.log().status().self().learner());
        assertRejected(Reason.NOT_A_LEARNER, () -> learner.log().membership().promote(added.id()));
        group.stop("b");
        assertThatExceptionOfType(ReplicatedLogException.class)
                .as("one of two is no majority")
                .isThrownBy(() -> group.member("a").log().append(bytes("x")));
    }

    /** Ratis would keep treating it as a new, non-voting member until the leader changes. */
    @Test
    void aPromotedLearnerVotesAndCanBecomeLeader() throws IOException {
        grow("b");
        var added = group.leader().log().membership().add(group.peerUrl("c"), true);
        var promoted = group.join("c");
        TestRaftGroup.await("it takes part", () -> promoted.log().status().members().size() == 3);
        TestRaftGroup.awaitAccepted(
                "it is promoted", () -> group.leader().log().membership().promote(added.id()));
        assertThat(promoted.log().status().self().learner()).isFalse();
        group.makeLeader("c");
        group.stop("b");
        assertThat(promoted.log().append(bytes("by two of three"))).isZero();
    }

    /**
     * Ratis would shut down a learner that loses its second leader, because it would start an
     * election as a non-voter.
     */
    @Test
    void aLearnerSurvivesLeaderFailures() throws IOException {
        grow("b");
        grow("c");
        group.leader().log().membership().add(group.peerUrl("d"), true);
        var learner = group.join("d");
        TestRaftGroup.await("it takes part", () -> learner.log().status().members().size() == 4);
        group.stop("a");
        learner.log().append(bytes("by another leader"));
        group.restart("a");
        group.stop(group.leader().name());
        group.stop(group.leader().name());
        TestRaftGroup.await(
                "nobody leads",
                () ->
                        group.members().stream()
                                .anyMatch(each ->
                                        each != learner && each.log().status().leader() == 0));
        for (var name : List.of("a", "b", "c")) {
            if (group.member(name) == null) {
                group.restart(name);
            }
        }
        learner.log().append(bytes("by yet another"));
        assertThat(learner.host().entries()).hasSize(2);
        assertThat(learner.log().status().self().learner()).isTrue();
    }

    @Test
    void aMemberWithADamagedIdDoesNotStart() throws IOException {
        grow("b");
        group.stop("b");
        var file = directory.resolve("b/member");
        Files.writeString(file, Files.readString(file).replaceFirst("#.", "#-"));
        assertThatIOException()
                .isThrownBy(() -> group.restart("b"))
                .withMessageStartingWith(file + " is damaged");
    }

    /**
     * Traps 3 and 4: the new member receives a snapshot because the earlier entries were purged.
     */
    @Test
    void aReplacementForAMemberThatLostItsDiskReceivesASnapshot() throws IOException {
        grow("b");
        grow("c");
        for (int i = 0; i < 30; i++) {
            group.leader().log().append(bytes(i + LARGE));
        }
        var lost = group.memberOf("c");
        group.wipe("c");
        assertThatExceptionOfType(JoinRejectedException.class)
                .as("it has forgotten what it acknowledged")
                .isThrownBy(() -> group.join("c"))
                .withMessageContaining("its data is not here");
        group.remove(lost.id());
        group.leader().log().snapshot();
        var back = grow("c");
        back.log().barrier();
        assertThat(back.host().entries()).hasSize(30);
        assertThat(back.host().applied()).as("the rest came as a snapshot").isLessThan(30);
        assertThat(group.memberOf("c").id()).isNotEqualTo(lost.id());
        assertThat(back.log().append(bytes("goes on"))).isEqualTo(30);
    }

    @Test
    void aLongAbsentFollowerInstallsASnapshotWhileRunning() throws IOException {
        grow("b");
        grow("c");
        group.leader().log().append(bytes("before"));
        group.stop("c");
        for (int i = 0; i < 30; i++) {
            group.leader().log().append(bytes(i + LARGE));
        }
        group.leader().log().snapshot();
        var back = group.restart("c");
        back.log().barrier();
        assertThat(back.host().entries()).hasSize(31);
        assertThat(back.host().applied()).isLessThan(31);
    }

    @Test
    void aRemovedMemberStopsServing() throws IOException {
        grow("b");
        grow("c");
        var gone = group.follower();
        group.remove(gone.log().status().self().id());
        assertThat(group.leader().log().status().members()).hasSize(2);
        TestRaftGroup.await(
                "it serves nothing any more",
                () -> {
                    try {
                        gone.log().barrier();
                        return false;
                    } catch (ReplicatedLogException rejected) {
                        return rejected.reason() == ReplicatedLogException.Reason.STOPPED;
                    }
                });
        assertThat(gone.log().isOperational()).isFalse();
        assertThat(group.leader().log().append(bytes("the others go on"))).isZero();
        assertThat(group.leader().log().isOperational()).isTrue();
    }

    /** A freshly started member has applied nothing after its last snapshot. */
    @Test
    void aNewMemberIsNotRejectedByOneThatHasJustStarted() throws Exception {
        grow("b");
        add(group.peerUrl("c"), false);
        group.stop("b");
        group.stop("a");
        group.restart("a");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var joining = threads.submit(() -> group.join("c"));
            Thread.sleep(1_500);
            assertThat(joining.state()).isEqualTo(Future.State.RUNNING);

            group.restart("b");

            joining.get(25, TimeUnit.SECONDS);
        }
        TestRaftGroup.await(
                "c takes part",
                () ->
                        group.leader().log().status().members().stream()
                                .anyMatch(each -> "c".equals(each.name())));
    }

    /** Whether a read needs confirmation from peers changes while reads are in flight. */
    @Test
    void readsAndWritesContinueWhileAllOtherMembersAreRemoved() throws Exception {
        var stop = new AtomicBoolean();
        var stays = group.member("a").log();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            var reads = clients.submit(() -> repeat(stays::barrier, stop));
            var writes = clients.submit(() -> repeat(() -> stays.append(bytes("x")), stop));
            for (var name : List.of("b", "c", "d")) {
                var passing = grow(name).log();
                group.makeLeader("a");
                group.remove(passing.status().self().id());
                assertThat(stays.isSingleMember()).isTrue();
                group.discard(name);
            }
            stop.set(true);
            assertThat(reads.get()).isPositive();
            assertThat(writes.get()).isEqualTo(group.member("a").host().entries().size());
        }
    }

    private static int repeat(Runnable call, AtomicBoolean stop) {
        int calls = 0;
        for (; !stop.get(); calls++) {
            call.run();
        }
        return calls;
    }

    @Test
    void aMemberThatForwardsAChangeSeesItsResult() throws IOException {
        grow("b");
        for (int i = 0; i < 10; i++) {
            var follower = group.follower().log();
            var added = follower.membership().add("http://127.0.0.1:9", false);
            assertThat(follower.status().members())
                    .extracting(LogStatus.Member::id)
                    .contains(added.id());
            follower.membership().remove(added.id());
            assertThat(follower.status().members()).hasSize(2);
        }
    }

    private TestRaftGroup.RunningMember<Integer, RecordingStateMachine> grow(String name)
            throws IOException {
        TestRaftGroup.await(
                "a change of members is possible",
                () -> {
                    try {
                        add(group.peerUrl(name), false);
                        return true;
                    } catch (MembershipException busy) {
                        return busy.reason() == Reason.PEER_URL_EXISTS;
                    }
                });
        var joined = group.join(name);
        TestRaftGroup.await(
                name + " takes part",
                () ->
                        group.leader().log().status().members().stream()
                                .anyMatch(each -> name.equals(each.name())));
        return joined;
    }

    private LogStatus.Member add(String peerUrl, boolean learner) {
        return group.leader().log().membership().add(peerUrl, learner);
    }

    private static void assertRejected(Reason reason, Runnable change) {
        assertThatExceptionOfType(MembershipException.class)
                .isThrownBy(change::run)
                .returns(reason, MembershipException::reason);
    }
}
