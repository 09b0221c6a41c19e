package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedLogException;
import static org.assertj.core.api.Assertions.assertThat;


import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

class PendingProposalsTest {

    private static final RaftPeerId LEADER = RaftPeerId.valueOf("leader");
    private static final Deadline OVER = Deadline.in(Duration.ofSeconds(-1));
    private static final Deadline FAR = Deadline.in(Duration.ofHours(1));

    private final Queue<Runnable> later = new ArrayDeque<>();
    private final PendingProposals<String> proposals = new PendingProposals<>(later::add);

    private static ReplicatedLogException.Reason failure(Proposal<String> proposal) {
        return ((ReplicatedLogException) proposal.answer().exceptionNow()).reason();
    }

    @Test
    void anUnansweredProposalFailsAfterItsDeadline() {
        var late = proposals.open(LEADER, 1, OVER);
        var patient = proposals.open(LEADER, 1, FAR);
        assertThat(late.answer()).isNotDone();
        assertThat(later).as("one watch for all").hasSize(1);

        later.remove().run();

        assertThat(failure(late)).isEqualTo(ReplicatedLogException.Reason.TIMEOUT);
        assertThat(patient.answer()).isNotDone();
        assertThat(later).as("it goes on while somebody waits").hasSize(1);
    }

    @Test
    void noTimerRunsWithoutProposals() {
        proposals.open(LEADER, 1, FAR).notTaken();
        later.remove().run();
        assertThat(later).isEmpty();

        proposals.open(LEADER, 1, FAR);
        assertThat(later).hasSize(1);
    }

    @Test
    void theOwnMachinesAnswerCountsWhateverBecomesOfTheCall() {
        var proposal = proposals.open(LEADER, 1, FAR);
        proposals.applied(
                proposals.proposer().toByteString(),
                proposal.callId(),
                new Proposal.ApplyResult<>("done"));
        proposal.notTaken();
        proposals.close();
        assertThat(proposal.answer().resultNow().value()).isEqualTo("done");
    }

    @Test
    void closingFailsAllProposals() {
        var before = proposals.open(LEADER, 1, FAR);
        proposals.close();
        var after = proposals.open(LEADER, 1, FAR);
        assertThat(failure(before)).isEqualTo(ReplicatedLogException.Reason.STOPPED);
        assertThat(failure(after)).isEqualTo(ReplicatedLogException.Reason.STOPPED);
    }
}
