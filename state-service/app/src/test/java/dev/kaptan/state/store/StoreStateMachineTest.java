package dev.kaptan.state.store;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.watch.WatchHub;
import dev.kaptan.state.watch.WatchSubscriber;

import org.junit.jupiter.api.Test;

import java.util.stream.Stream;

class StoreStateMachineTest {

    private static final byte[] KEY = bytes("k");
    private static final StoreCommand PUT = new KvOperation.Put(KEY, KEY, 0, false, false, false);

    private final StoreStateMachine host = new StoreStateMachine();
    private final WatchHub hub = new WatchHub();

    /** One entry batches all concurrent client commands. */
    @Test
    void anEntryThatCompactsItsOwnWritesStillWakesTheirWatches() {
        host.addListener(hub);
        var subscriber = hub.subscribe(() -> {});
        var watch = subscriber.watch(KeyRange.single(KEY), 0);
        subscriber.watch(KeyRange.single(bytes("other")), 0);
        long begin = host.store().revision();
        var entry =
                Stream.of(PUT, PUT, PUT, new StoreCommand.Compact(begin + 3), PUT)
                        .map(CommandBatchCodec::encode)
                        .toList();

        var outcomes = host.apply(CommandBatchCodec.join(entry));

        assertThat(outcomes).hasSize(5).allMatch(each -> each instanceof CommandOutcome.Succeeded);
        assertThat(host.store().compactedRevision()).isEqualTo(begin + 3);
        var due = subscriber.take();
        assertThat(due.upTo()).isEqualTo(begin + 4);
        assertThat(due.reads()).containsExactly(new WatchSubscriber.PendingRead(watch, begin + 1));
    }
}
