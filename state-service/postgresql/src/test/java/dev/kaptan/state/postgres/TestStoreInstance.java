package dev.kaptan.state.postgres;

import static dev.kaptan.state.TestBytes.bytes;

import dev.kaptan.state.lease.LeaseTracker;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RangeSort;
import dev.kaptan.state.mvcc.ReadView;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;
import dev.kaptan.state.watch.WatchHub;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/** A store instance without its gRPC server. */
record TestStoreInstance(
        StoreStateMachine host,
        WatchHub hub,
        ReplicatedLog<List<CommandOutcome>> log,
        LeaseTracker leases,
        StateStore store)
        implements AutoCloseable {

    static TestStoreInstance start(PostgresSettings settings) throws IOException {
        return start(settings, new RecordingListener());
    }

    /** Records the commands that are passed to listeners. */
    static final class RecordingListener implements StoreStateMachine.ApplyListener {
        private final List<StoreCommand> commands = new CopyOnWriteArrayList<>();

        @Override
        public void onApplied(MvccStore store, long revision) {}

        @Override
        public void onExecuted(StoreCommand command, CommandOutcome outcome) {
            commands.add(command);
        }

        List<StoreCommand> commands() {
            return List.copyOf(commands);
        }
    }

    static TestStoreInstance start(PostgresSettings settings, RecordingListener recordingListener)
            throws IOException {
        return start(new PostgresEngine(settings), recordingListener);
    }

    static TestStoreInstance start(PostgresEngine engine, RecordingListener recordingListener)
            throws IOException {
        var host = new StoreStateMachine();
        var hub = new WatchHub();
        host.addListener(hub);
        host.addListener(recordingListener);
        var running = engine.start(host);
        var store =
                new StateStore(running.log(), host, Executors.newVirtualThreadPerTaskExecutor());
        return new TestStoreInstance(host, hub, running.log(), running.leases(), store);
    }

    /** Returns the keys that a linearizable read finds. */
    List<String> keys() {
        return entries(store.read(), "").stream().map(each -> text(each.key())).toList();
    }

    long put(String key, String value) {
        return put(key, value, 0);
    }

    long put(String key, String value, long lease) {
        return store.execute(
                        new KvOperation.Put(bytes(key), bytes(value), lease, false, false, false))
                .revision();
    }

    /** Returns the in-memory state as bytes. Equal stores give equal bytes. */
    byte[] content() throws IOException {
        var out = new ByteArrayOutputStream();
        host.freeze().writeTo(out);
        return out.toByteArray();
    }

    static List<KeyValue> entries(ReadView view, String prefix) {
        var range =
                new KeyRange(
                        bytes(prefix), bytes(prefix + Character.toString(Character.MAX_VALUE)));
        return view.range(
                        new KvOperation.Range(
                                range,
                                0,
                                0,
                                RangeSort.NONE,
                                false,
                                false,
                                KvOperation.RevisionBounds.NONE))
                .entries();
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        log.close();
    }
}
