package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

class PendingProposalsTest {

    private static final RaftPeerId LEADER = RaftPeerId.valueOf("leader");
    private static final Deadline EXPIRED = Deadline.in(Duration.ofSeconds(-1));
    private static final Deadline FAR = Deadline.in(Duration.ofHours(1));

    private final Queue<Runnable> later = new ArrayDeque<>();
    private final PendingProposals<String> proposals = new PendingProposals<>(later::add);

    private static ReplicatedLogException.Reason failure(Proposal<String> proposal) {
        return ((ReplicatedLogException) proposal.result().exceptionNow()).reason();
    }

    @Test
    void aPendingProposalFailsAfterItsDeadline() {
        var late = proposals.register(LEADER, 1, EXPIRED);
        var patient = proposals.register(LEADER, 1, FAR);
        assertThat(late.result()).isNotDone();
        assertThat(later).as("one watch for all").hasSize(1);

        later.remove().run();

        assertThat(failure(late)).isEqualTo(ReplicatedLogException.Reason.TIMEOUT);
        assertThat(patient.result()).isNotDone();
        assertThat(later).as("it goes on while somebody waits").hasSize(1);
    }

    @Test
    void noTimerRunsWithoutProposals() {
        proposals.register(LEADER, 1, FAR).notAppended();
        later.remove().run();
        assertThat(later).isEmpty();

        proposals.register(LEADER, 1, FAR);
        assertThat(later).hasSize(1);
    }

    @Test
    void theLocalApplyResultWinsRegardlessOfTheCallOutcome() {
        var proposal = proposals.register(LEADER, 1, FAR);
        proposals.onApplied(
                proposals.proposer().toByteString(),
                proposal.callId(),
                new Proposal.ApplyResult<>("done"));
        proposal.notAppended();
        proposals.close();
        assertThat(proposal.result().resultNow().value()).isEqualTo("done");
    }

    @Test
    void closingFailsAllProposals() {
        var before = proposals.register(LEADER, 1, FAR);
        proposals.close();
        var after = proposals.register(LEADER, 1, FAR);
        assertThat(failure(before)).isEqualTo(ReplicatedLogException.Reason.STOPPED);
        assertThat(failure(after)).isEqualTo(ReplicatedLogException.Reason.STOPPED);
    }
}
