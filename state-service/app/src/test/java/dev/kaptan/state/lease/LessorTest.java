package dev.kaptan.state.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;

import org.junit.jupiter.api.Test;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

class LessorTest {

    private long now = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(5);
    private final Lessor lessor = new Lessor(() -> now);
    private final MvccStore store = new MvccStore();

    @Test
    void aLeaseExpiresOnTimeEvenAcrossClockOverflow() {
        execute(new StoreCommand.LeaseGrant(1, 10));
        advanceTime(9);
        assertThat(lessor.expired()).isEmpty();
        advanceTime(1);
        assertThat(lessor.expired()).containsExactly(1L);
    }

    @Test
    void keepAliveRestoresTheFullTtl() {
        execute(new StoreCommand.LeaseGrant(1, 10));
        advanceTime(9);
        assertThat(lessor.keepAlive(1)).isEqualTo(10);
        advanceTime(9);
        assertThat(lessor.expired()).isEmpty();
        assertThat(lessor.remainingSeconds(1)).isEqualTo(1);
        advanceTime(1);
        assertThat(lessor.expired()).containsExactly(1L);
    }

    @Test
    void anExpiredLeaseIsReportedAgainUntilItIsRevoked() {
        execute(new StoreCommand.LeaseGrant(1, 2));
        advanceTime(2);
        assertThat(lessor.expired()).containsExactly(1L);
        assertThat(lessor.expired()).isEmpty();
        advanceTime(1);
        assertThat(lessor.expired()).containsExactly(1L);
        execute(new StoreCommand.LeaseRevoke(1));
        advanceTime(5);
        assertThat(lessor.expired()).isEmpty();
    }

    @Test
    void aLeaseThatWasReportedExpiredCannotBeRenewed() {
        execute(new StoreCommand.LeaseGrant(1, 2));
        advanceTime(2);
        assertThat(lessor.expired()).containsExactly(1L);
        assertThat(lessor.keepAlive(1)).isNull();
        advanceTime(1);
        assertThat(lessor.expired()).containsExactly(1L);
        lessor.leading(true);
        assertThat(lessor.keepAlive(1)).as("who begins to lead has ended nothing").isEqualTo(2);
    }

    @Test
    void aFollowerDropsRevokedLeases() {
        lessor.leading(false);
        for (long id = 1; id <= 100; id++) {
            execute(new StoreCommand.LeaseGrant(id, 10));
            execute(new StoreCommand.LeaseRevoke(id));
        }
        execute(new StoreCommand.LeaseGrant(101, 10));
        assertThat(lessor.deadlineCount()).isZero();
        advanceTime(60);
        assertThat(lessor.expired()).isEmpty();
        lessor.leading(true);
        assertThat(lessor.deadlineCount()).isEqualTo(1);
        advanceTime(10);
        assertThat(lessor.expired()).containsExactly(101L);
        lessor.leading(false);
        assertThat(lessor.deadlineCount()).isZero();
    }

    @Test
    void theShorterLeaseExpiresFirst() {
        execute(new StoreCommand.LeaseGrant(1, 30));
        execute(new StoreCommand.LeaseGrant(2, 3));
        advanceTime(3);
        assertThat(lessor.expired()).containsExactly(2L);
    }

    @Test
    void anUnknownLeaseIsNotKeptAlive() {
        assertThat(lessor.keepAlive(9)).isNull();
        assertThat(lessor.remainingSeconds(9)).isNull();
    }

    @Test
    void leasesRestoredFromASnapshotGetTheirFullTtl() {
        store.apply(new StoreCommand.LeaseGrant(4, 10));
        lessor.onApplied(store, store.revision());
        advanceTime(9);
        assertThat(lessor.expired()).isEmpty();
        advanceTime(1);
        assertThat(lessor.expired()).containsExactly(4L);
    }

    /**
     * Reproduces a race: the lock was once released between two steps, and the timer could run
     * there.
     */
    @Test
    void aNewLeaderDoesNotExpireLeasesThePreviousOneRenewed() throws Exception {
        execute(new StoreCommand.LeaseGrant(1, 2));
        var over = new AtomicBoolean();
        var ended = new ConcurrentLinkedQueue<Long>();
        var timer =
                Thread.ofPlatform()
                        .start(() -> {
                            while (!over.get()) {
                                ended.addAll(lessor.expired());
                            }
                        });
        for (int change = 0; change < 500_000; change++) {
            lessor.leading(false);
            advanceTime(3);
            lessor.leading(true);
        }
        over.set(true);
        timer.join();
        assertThat(ended).isEmpty();
    }

    private void advanceTime(long seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
    }

    private void execute(StoreCommand command) {
        lessor.onApplied(store, store.revision());
        lessor.onExecuted(
                command, new CommandOutcome.Succeeded(store.revision(), store.apply(command)));
    }
}
