package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLogException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Tests the responses of each of three members, and the behavior when one fails. */
@Tag("nightly")
class ThreeMembersTest {

    @TempDir private Path directory;
    private TestRaftGroup<Integer, RecordingStateMachine> group;

    @BeforeEach
    void start() throws IOException {
        group = new TestRaftGroup<>(directory, 4 << 20, RecordingStateMachine::new);
        group.start("a", "b", "c");
        group.leader();
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void everyMemberAcceptsEntriesAndReturnsItsOwnApplyResult() throws Exception {
        var responses = new ArrayList<Future<List<String>>>();
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var member : group.members()) {
                responses.add(
                        clients.submit(() -> {
                            var entries = new ArrayList<String>();
                            for (int i = 0; i < 25; i++) {
                                int at = member.log().append(bytes(member.name() + i));
                                entries.add(member.host().entries().get(at));
                            }
                            return entries;
                        }));
            }
        }
        for (int i = 0; i < responses.size(); i++) {
            var name = group.members().get(i).name();
            assertThat(responses.get(i).get()).hasSize(25).allMatch(each -> each.startsWith(name));
        }
        for (var member : group.members()) {
            member.log().barrier();
            assertThat(member.host().entries()).hasSize(75).doesNotHaveDuplicates();
        }
    }

    @Test
    void aBarrierOnAnyMemberSeesWhatAnyOtherAcknowledged() {
        for (int round = 0; round < 20; round++) {
            for (var appender : group.members()) {
                appender.log().append(bytes(appender.name() + round));
                for (var reader : group.members()) {
                    reader.log().barrier();
                    assertThat(reader.host().entries()).contains(appender.name() + round);
                }
            }
        }
    }

    @Test
    void allMembersReportTheSameMembersAndUrls() {
        for (var member : group.members()) {
            TestRaftGroup.await(
                    "all have told their names",
                    () ->
                            member.log().status().members().stream()
                                    .allMatch(each -> !each.clientUrls().isEmpty()));
            var status = member.log().status();
            assertThat(status.self().name()).isEqualTo(member.name());
            assertThat(status.members())
                    .extracting(LogStatus.Member::name)
                    .containsExactlyInAnyOrder("a", "b", "c");
            assertThat(status.members())
                    .allMatch(each ->
                            each.clientUrls().equals(List.of("http://client-of-" + each.name())))
                    .allMatch(each -> each.peerUrl().startsWith("http://127.0.0.1:"))
                    .noneMatch(each -> each.id() == 0);
        }
        assertThat(group.members())
                .extracting(each -> each.log().status().leader())
                .containsOnly(group.leader().log().status().self().id());
    }

    @Test
    void survivesLeaderLossAndKeepsAcknowledgedEntries() throws IOException {
        var old = group.leader();
        old.log().append(bytes("before"));
        group.stop(old.name());
        var survivor = group.members().getFirst();
        survivor.log().append(bytes("after"));
        for (var member : group.members()) {
            member.log().barrier();
            assertThat(member.host().entries()).containsExactly("before", "after");
        }
        var back = group.restart(old.name());
        back.log().barrier();
        assertThat(back.host().entries()).containsExactly("before", "after");
    }

    @Test
    void withoutAMajorityReadsWritesAndLeasesFail() {
        var lonely = group.leader();
        assertThat(lonely.log().queryLeader(bytes("x"))).isEqualTo(bytes("x"));
        for (var member : group.members()) {
            if (member != lonely) {
                group.stop(member.name());
            }
        }
        assertThatExceptionOfType(ReplicatedLogException.class)
                .as("it still believes to lead, but another may, who knows of no promise")
                .isThrownBy(() -> lonely.log().queryLeader(bytes("x")));
        assertThatExceptionOfType(ReplicatedLogException.class)
                .as("trap 1: Ratis' own linearizable read answers here")
                .isThrownBy(() -> lonely.log().barrier());
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> lonely.log().append(bytes("x")));
        assertThat(lonely.host().entries()).isEmpty();
    }

    @Test
    void transfersLeadershipOnRequest() {
        var leader = group.leader();
        var follower = group.follower();
        long id = follower.log().status().self().id();
        assertThatExceptionOfType(MembershipException.class)
                .isThrownBy(() -> follower.log().membership().transferLeadership(id))
                .returns(MembershipException.Reason.NOT_LEADER, MembershipException::reason);
        group.makeLeader(follower.name());
        leader.log().append(bytes("through the new one"));
        assertThat(leader.host().entries()).containsExactly("through the new one");
    }

    @Test
    void onlyTheLeaderCanAppendAsLeader() {
        assertThat(group.leader().log().appendAsLeader(bytes("a"))).isZero();
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> group.follower().log().appendAsLeader(bytes("b")))
                .returns(ReplicatedLogException.Reason.NO_LEADER, ReplicatedLogException::reason);
    }
}
