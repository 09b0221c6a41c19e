package dev.kaptan.state.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

class FollowerWaitTrackerTest {

    private final FollowerWaitTracker waiters = new FollowerWaitTracker();

    @Test
    void startsWithoutWaiters() {
        assertThat(waiters.hasWaitersBeyond(-1)).isFalse();
    }

    @Test
    void aReaderWaitsUntilTheCommitOfItsEntryWasSent() {
        waiters.trackRead(7);
        waiters.trackRead(5);
        assertThat(waiters.hasWaitersBeyond(6)).isTrue();
        assertThat(waiters.hasWaitersBeyond(7)).isFalse();
    }

    @Test
    void aProposerWaitsForAnyCommitAndThenForItsOwn() {
        var outcome = new CompletableFuture<AppendOutcome>();
        var ended = waiters.trackProposal(() -> outcome, () -> 9);
        assertThat(waiters.hasWaitersBeyond(Long.MAX_VALUE)).isTrue();

        outcome.complete(AppendOutcome.COMMITTED);

        assertThat(ended).isCompletedWithValue(AppendOutcome.COMMITTED);
        assertThat(waiters.hasWaitersBeyond(8)).isTrue();
        assertThat(waiters.hasWaitersBeyond(9)).isFalse();
    }

    @Test
    void aFailedProposalIsNotWaitedForIndefinitely() {
        waiters.trackProposal(
                () -> CompletableFuture.failedFuture(new IllegalStateException()), () -> 3);
        assertThat(waiters.hasWaitersBeyond(3)).isFalse();
    }
}
