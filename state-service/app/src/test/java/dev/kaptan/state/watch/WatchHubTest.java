package dev.kaptan.state.watch;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.StoreCommand;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** The store starts at revision 1, and each write adds one. */
class WatchHubTest {

    private static final byte[] KEY = bytes("k");

    private final WatchHub hub = new WatchHub();
    private final WatchSubscriber subscriber = hub.subscribe(() -> {});
    private final MvccStore store = new MvccStore();

    @BeforeEach
    void begin() {
        write(store, 2);
    }

    @Test
    void aWatchIsPendingFromTheFirstRevisionThatAffectsIt() {
        var now = subscriber.watch(KeyRange.single(KEY), 0);
        var later = subscriber.watch(KeyRange.single(KEY), 5);
        var other = subscriber.watch(KeyRange.single(bytes("other")), 0);
        write(store, 4);
        var due = subscriber.take();
        assertThat(due.upTo()).isEqualTo(4);
        assertThat(due.reads()).containsExactly(new WatchSubscriber.PendingRead(now, 3));
        write(store, 6);
        assertThat(subscriber.take().reads())
                .containsExactlyInAnyOrder(
                        new WatchSubscriber.PendingRead(now, 5),
                        new WatchSubscriber.PendingRead(later, 5));
        assertThat(other).isNotNull();
    }

    @Test
    void aWatchFromARetainedRevisionIsPendingImmediately() {
        var past = subscriber.watch(KeyRange.single(KEY), 2);
        assertThat(subscriber.take().reads())
                .containsExactly(new WatchSubscriber.PendingRead(past, 2));
        assertThat(subscriber.take().reads()).isEmpty();
    }

    @Test
    void afterASnapshotEveryWatchReadsFromItsOwnPosition() {
        var now = subscriber.watch(KeyRange.single(KEY), 0);
        var ahead = subscriber.watch(KeyRange.single(KEY), 5);
        var snapshot = new MvccStore();
        write(snapshot, 9);
        var due = subscriber.take();
        assertThat(due.upTo()).isEqualTo(9);
        assertThat(due.reads())
                .as("revisions 5 to 9 came all at once, and would be missed")
                .isEqualTo(
                        List.of(
                                new WatchSubscriber.PendingRead(now, 3),
                                new WatchSubscriber.PendingRead(ahead, 5)));
    }

    /** Simulates a single staged batch that both writes and compacts. */
    @Test
    void revisionsCompactedBeforeTheirAnnouncementWakeEveryWatch() {
        var watch = subscriber.watch(KeyRange.single(KEY), 0);
        var other = subscriber.watch(KeyRange.single(bytes("other")), 0);
        var plan = store.plan();
        for (int i = 0; i < 3; i++) {
            plan.execute(new KvOperation.Put(KEY, KEY, 0, false, false, false));
        }
        plan.execute(new StoreCommand.Compact(5));
        store.publish(plan);
        hub.onApplied(store, store.revision());
        assertThat(subscriber.take().reads())
                .containsExactlyInAnyOrder(
                        new WatchSubscriber.PendingRead(watch, 3),
                        new WatchSubscriber.PendingRead(other, 3));
    }

    private void write(MvccStore target, long upTo) {
        while (target.revision() < upTo) {
            target.apply(new KvOperation.Put(KEY, KEY, 0, false, false, false));
        }
        hub.onApplied(target, target.revision());
    }
}
