package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.MembershipException.Reason;
import dev.kaptan.state.log.RecordingStateMachine;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Tests running members that get a new peer URL and are restarted there, while the other members'
 * settings stay unchanged.
 */
@Tag("nightly")
class PeerUrlUpdateTest {

    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final String LARGE = "x".repeat(100_000);

    @TempDir private Path directory;
    private TestRaftGroup<Integer, RecordingStateMachine> group;

    @BeforeEach
    void start() throws IOException {
        group = new TestRaftGroup<>(directory, 1 << 20, RecordingStateMachine::new);
        group.start("a", "b", "c");
        TestRaftGroup.await("all are known by name", () -> NAMES.stream().allMatch(this::known));
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void aFollowerIsReachedAtItsNewUrl() throws IOException {
        var mover = group.follower().name();
        move(mover);
        for (var member : group.members()) {
            member.log().barrier();
            assertThat(member.log().status().members())
                    .filteredOn(each -> mover.equals(each.name()))
                    .extracting(LogStatus.Member::peerUrl)
                    .containsExactly(group.peerUrl(mover));
        }
        assertNeeded(mover);
    }

    /**
     * The leader transfers leadership first, because the others cannot reach it at the new address
     * before its restart.
     */
    @Test
    void aLeaderIsReachedAtItsNewUrl() throws IOException {
        var mover = group.leader().name();
        update(mover, group.move(mover));
        assertThat(group.leader().name()).isNotEqualTo(mover);
        group.stop(mover);
        for (var other : group.members()) {
            other.log().append(bytes("without it"));
        }
        group.restart(mover);
        assertNeeded(mover);
    }

    @Test
    void aMovedMemberCanBecomeLeader() throws IOException {
        var mover = group.follower().name();
        move(mover);
        group.makeLeader(mover);
        assertThat(group.leader().log().append(bytes("by who moved"))).isZero();
    }

    /**
     * The moved member is needed while another is down, and the others could not forward requests
     * to it.
     */
    @Test
    void aMovedLeaderThatWasNotRestartedTransfersLeadership() throws IOException {
        var mover = group.follower().name();
        var away = other(mover, group.leader().name());
        update(mover, group.move(mover));
        group.stop(away);
        TestRaftGroup.await("it leads", () -> group.leader().name().equals(mover));
        long id = group.member(mover).log().status().self().id();
        var back = group.restart(away).log();
        TestRaftGroup.await("another leads", () -> back.leader() != 0 && back.leader() != id);
        assertThat(back.append(bytes("through who was away"))).isZero();
    }

    @Test
    void aMemberCanMoveAgainAndBack() throws IOException {
        var mover = group.follower().name();
        var first = group.peerUrl(mover);
        move(mover);
        move(mover);
        assertThat(group.memberOf(mover).peerUrl()).isEqualTo(group.peerUrl(mover));
        assertThat(group.moveBack(mover)).isEqualTo(first);
        update(mover, first);
        group.stop(mover);
        group.restart(mover);
        assertNeeded(mover);
    }

    @Test
    void membersThatStartLaterUseTheNewUrl() throws IOException {
        var mover = group.follower().name();
        move(mover);
        NAMES.forEach(group::stop);
        for (var name : NAMES) {
            group.restart(name);
        }
        assertNeeded(mover);
    }

    /** The moved member cannot be elected with its shorter log, but it is asked for its vote. */
    @Test
    void aStartingMemberAsksAMovedOneForItsVote() throws IOException {
        var mover = group.follower().name();
        move(mover);
        var leader = group.leader().name();
        group.stop(mover);
        group.leader().log().append(bytes("without it"));
        NAMES.forEach(group::stop);
        group.restart(mover);
        group.restart(leader);
        assertThat(group.leader().name()).isEqualTo(leader);
        assertThat(group.member(mover).log().append(bytes("with it"))).isEqualTo(1);
    }

    /** The member receives only a snapshot, taken after the URL change. */
    @Test
    void aMemberThatWasDownDuringTheMoveUsesTheNewUrl() throws IOException {
        var mover = group.follower().name();
        var leader = group.leader().name();
        var away = other(mover, leader);
        group.stop(away);
        update(mover, group.move(mover));
        group.stop(mover);
        group.restart(mover);
        for (int i = 0; i < 30; i++) {
            group.leader().log().append(bytes(i + LARGE));
        }
        group.leader().log().snapshot();
        var back = group.restart(away);
        back.log().barrier();
        assertThat(back.host().applied()).as("the rest came as a snapshot").isLessThan(30);
        group.stop(leader);
        back.log().append(bytes("with who moved"));
        assertThat(back.host().entries()).hasSize(31);
    }

    @Test
    void aLearnerMovesAndIsPromoted() throws IOException {
        var added = group.leader().log().membership().add(group.peerUrl("d"), true);
        group.join("d");
        TestRaftGroup.await("it takes part", () -> known("d"));
        move("d");
        TestRaftGroup.awaitAccepted(
                "it is promoted", () -> group.leader().log().membership().promote(added.id()));
        group.makeLeader("d");
    }

    @Test
    void aMemberThatJoinsLaterHasEqualPriority() throws IOException {
        move(group.follower().name());
        var added = group.leader().log().membership().add(group.peerUrl("d"), false);
        group.join("d");
        TestRaftGroup.await("it takes part", () -> known("d"));
        group.makeLeader("d");
    }

    @Test
    void aMemberCannotMoveToAnotherMembersUrl() {
        var mover = group.memberOf(group.follower().name());
        var leader = group.memberOf(group.leader().name());
        assertThatExceptionOfType(MembershipException.class)
                .isThrownBy(() ->
                        group.leader()
                                .log()
                                .membership()
                                .updatePeerUrl(mover.id(), leader.peerUrl()))
                .returns(Reason.PEER_URL_EXISTS, MembershipException::reason);
    }

    /** Does what an operator does: updates the member's peer URL, then restarts it. */
    private void move(String name) throws IOException {
        update(name, group.move(name));
        group.stop(name);
        group.restart(name);
    }

    private void update(String name, String peerUrl) {
        var member = group.memberOf(name);
        TestRaftGroup.awaitAccepted(
                "it is known at " + peerUrl,
                () -> group.member(name).log().membership().updatePeerUrl(member.id(), peerUrl));
    }

    /** Stops a third member, so that writes succeed only with this one. */
    private void assertNeeded(String name) {
        var leader = group.leader().name();
        group.stop(leader.equals(name) ? group.follower().name() : other(name, leader));
        group.member(name).log().barrier();
        var before = group.member(name).host().entries().size();
        group.leader().log().append(bytes("with " + name));
        group.member(name).log().append(bytes("through " + name));
        assertThat(group.member(name).host().entries()).hasSize(before + 2);
    }

    private boolean known(String name) {
        return group.leader().log().status().members().stream()
                .anyMatch(each -> name.equals(each.name()));
    }

    private static String other(String one, String another) {
        return NAMES.stream()
                .filter(name -> !name.equals(one) && !name.equals(another))
                .findFirst()
                .orElseThrow();
    }
}
