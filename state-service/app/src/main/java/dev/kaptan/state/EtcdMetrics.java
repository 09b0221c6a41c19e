package dev.kaptan.state;

import dev.kaptan.state.grpc.GrpcTrafficCounter;
import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.ratis.FsyncOnlyMetricRegistries;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;

/**
 * Publishes metrics under etcd's names, so that etcd dashboards work. If an etcd metric has no
 * exact equivalent here, its description says what is measured instead.
 */
final class EtcdMetrics implements MeterBinder, AutoCloseable {

    /** etcd's histogram buckets for disk latencies. */
    private static final Duration[] DISK_BUCKETS = exponentialBuckets(Duration.ofMillis(1), 13);

    private final StateNode node;
    private final List<Runnable> cleanups = new ArrayList<>();

    EtcdMetrics(StateNode node) {
        this.node = node;
    }

    /** Returns histogram bounds that double each time, as in etcd. */
    static Duration[] exponentialBuckets(Duration first, int count) {
        var bounds = new Duration[count];
        Arrays.setAll(bounds, i -> first.multipliedBy(1L << i));
        return bounds;
    }

    @Override
    public void close() {
        cleanups.forEach(Runnable::run);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        var all = new MetricRegistrar(registry, node);
        disk(all);
        raft(all);
        store(all);
        watches(all);
        network(all);
        new PeerMetrics(node.store().peerTraffic()).bindTo(registry);
    }

    private void disk(MetricRegistrar all) {
        var syncs = all.timer("etcd_disk_wal_fsync_duration", "latency of syncing the log to disk");
        cleanups.add(
                FsyncOnlyMetricRegistries.onSync(
                        nanos -> syncs.record(nanos, TimeUnit.NANOSECONDS)));
        var activity = node.store().activity();
        var commits =
                all.timer(
                        "etcd_disk_backend_commit_duration",
                        "time from proposing an entry until a majority has persisted it and this"
                                + " member has applied it");
        activity.onCommit(nanos -> commits.record(nanos, TimeUnit.NANOSECONDS));
        var applies = all.timer("etcd_server_apply_duration", "latency of applying an entry");
        activity.onApply(nanos -> applies.record(nanos, TimeUnit.NANOSECONDS));
    }

    private static void raft(MetricRegistrar all) {
        all.gauge(
                "etcd_server_has_leader",
                "1 if a leader is known",
                each -> status(each).leader() == 0 ? 0 : 1);
        all.gauge(
                "etcd_server_is_leader",
                "1 if this member is the leader",
                each -> status(each).isLeader() ? 1 : 0);
        all.gauge(
                "etcd_server_is_learner",
                "1 if this member is a learner",
                each -> status(each).self().learner() ? 1 : 0);
        all.counter(
                "etcd_server_leader_changes_seen", "leader changes seen", StateNode::leaderChanges);
        all.counter(
                "etcd_server_proposals_applied",
                "index of the last entry applied",
                each -> status(each).appliedIndex());
        all.counter(
                "etcd_server_proposals_committed",
                "index of the last entry known to be committed",
                each -> each.store().committedIndex());
        all.gauge(
                "etcd_server_proposals_pending",
                "proposals waiting to be committed",
                each -> each.store().activity().pending());
        all.counter(
                "etcd_server_proposals_failed",
                "failed proposals",
                each -> each.store().activity().failed());
    }

    private static LogStatus status(StateNode node) {
        return node.store().status();
    }

    private static void store(MetricRegistrar all) {
        all.gauge(
                "etcd_mvcc_db_total_size_in_bytes",
                "approximate heap used by keys and history",
                each -> {
                    var size = each.store().local().size();
                    return (double) size.live() + size.superseded();
                });
        all.gauge(
                "etcd_mvcc_db_total_size_in_use_in_bytes",
                "approximate heap used by the latest key versions",
                each -> each.store().local().size().live());
        all.gauge(
                "etcd_server_quota_backend_bytes",
                "size of keys and history above which writes are rejected",
                StateNode::quotaBytes);
        all.counter("etcd_mvcc_put", "puts applied", each -> each.store().activity().puts());
        all.counter(
                "etcd_mvcc_delete", "deletes applied", each -> each.store().activity().deletes());
        all.counter(
                "etcd_mvcc_txn", "transactions applied", each -> each.store().activity().txns());
        all.counter(
                "etcd_debugging_mvcc_keys", "keys", each -> each.store().readLocally().keyCount());
        all.gauge(
                "etcd_debugging_mvcc_current_revision",
                "the store's revision",
                each -> each.store().local().revision());
        all.gauge(
                "etcd_debugging_mvcc_compact_revision",
                "the oldest revision kept",
                each -> each.store().local().compactedRevision());
        all.counter("etcd_debugging_lease", "leases", StateNode::leases);
    }

    private static void watches(MetricRegistrar all) {
        all.counter("etcd_debugging_mvcc_watcher", "watches", StateNode::watchers);
        all.counter(
                "etcd_debugging_mvcc_watch_stream",
                "watch streams",
                each -> each.watchTraffic().streams());
        all.counter(
                "etcd_debugging_mvcc_slow_watcher",
                "slow watchers with undelivered events",
                each -> each.watchTraffic().slowWatches());
        all.counter(
                "etcd_debugging_mvcc_events",
                "events sent to watches",
                each -> each.watchTraffic().sentEvents());
    }

    private void network(MetricRegistrar all) {
        all.counter(
                "etcd_network_client_grpc_received_bytes",
                "bytes from clients",
                each -> each.traffic().receivedBytes());
        all.counter(
                "etcd_network_client_grpc_sent_bytes",
                "bytes to clients",
                each -> each.traffic().sentBytes());
        node.traffic().onCount(all::calls);
    }

    /** Registers a member's metrics in a registry. */
    private record MetricRegistrar(MeterRegistry registry, StateNode node) {

        Timer timer(String name, String what) {
            return Timer.builder(name)
                    .description(what)
                    .serviceLevelObjectives(DISK_BUCKETS)
                    .register(registry);
        }

        void gauge(String name, String what, ToDoubleFunction<StateNode> value) {
            Gauge.builder(name, node, value).description(what).register(registry);
        }

        /**
         * Registers a counter. etcd gauges whose names end in {@code _total} also use this method,
         * because Prometheus allows that suffix only on counters.
         */
        void counter(String name, String what, ToDoubleFunction<StateNode> value) {
            FunctionCounter.builder(name, node, value).description(what).register(registry);
        }

        /** Registers a gRPC call counter under its go-grpc-prometheus name. */
        void calls(GrpcTrafficCounter.CounterKey key, LongAdder count) {
            var name =
                    switch (key.counterType()) {
                        case STARTED -> "grpc_server_started";
                        case HANDLED -> "grpc_server_handled";
                        case RECEIVED -> "grpc_server_msg_received";
                        case SENT -> "grpc_server_msg_sent";
                    };
            var builder =
                    FunctionCounter.builder(name, count, LongAdder::sum)
                            .tag("grpc_service", key.service())
                            .tag("grpc_method", key.method())
                            .tag("grpc_type", key.type());
            (key.code().isEmpty() ? builder : builder.tag("grpc_code", key.code()))
                    .register(registry);
        }
    }
}
