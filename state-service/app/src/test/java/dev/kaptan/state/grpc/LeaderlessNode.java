package dev.kaptan.state.grpc;

import dev.kaptan.state.lease.Lessor;
import dev.kaptan.state.node.HistoryRetention;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.store.CommandOutcome;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** A member that can report that it has no leader. */
record LeaderlessNode(LeaderlessLog<List<CommandOutcome>> log, StateNode node)
        implements AutoCloseable {

    static LeaderlessNode start() throws IOException {
        var log = new AtomicReference<LeaderlessLog<List<CommandOutcome>>>();
        StorageEngine engine =
                host -> {
                    var opened = new LeaderlessLog<>(host);
                    log.set(opened);
                    var leases = new Lessor(System::nanoTime);
                    host.addListener(leases);
                    return new StorageEngine.RunningEngine(opened, leases, opened::close);
                };
        var grpc =
                new GrpcSettings(
                        new InetSocketAddress("127.0.0.1", 0), null, Duration.ofMinutes(10));
        var retention = new HistoryRetention(Duration.ofMinutes(5), 0, 64 << 20);
        var node = new StateNode(engine, grpc, retention, () -> "");
        return new LeaderlessNode(log.get(), node);
    }

    @Override
    public void close() {
        node.close();
    }
}
