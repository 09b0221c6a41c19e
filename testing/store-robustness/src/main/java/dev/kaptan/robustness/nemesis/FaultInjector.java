package dev.kaptan.robustness.nemesis;

import dev.kaptan.robustness.client.MaintenanceClient;
import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.PostgresContainer;
import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.robustness.cluster.SimulatedNetwork;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.traffic.HistoryRecorder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Injects the faults of a plan and heals all of them at the end. */
public final class FaultInjector {

    private static final long SLOW_MILLIS = 80;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    private final ProcessCluster cluster;
    private final HistoryRecorder recorder;
    private final Consumer<String> report;
    private final List<Fault> injected = new ArrayList<>();

    /**
     * Creates an injector. {@code recorder} adds the store requests that faults make to the
     * history.
     */
    public FaultInjector(
            ProcessCluster cluster, HistoryRecorder recorder, Consumer<String> report) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.report = report;
    }

    /** Returns the injected faults. */
    public List<Fault> injected() {
        return injected;
    }

    /**
     * Injects the planned faults. Returns an error message if an operation that must succeed
     * failed, otherwise null.
     */
    public @Nullable String run(FaultPlan plan, BooleanSupplier stop)
            throws IOException, InterruptedException {
        try {
            for (var step : plan.steps()) {
                Thread.sleep(step.after());
                if (stop.getAsBoolean()) {
                    return null;
                }
                var target = target(step.target());
                report.accept(
                        "%s %s for %d ms"
                                .formatted(step.fault(), target.name(), step.length().toMillis()));
                var problem = inject(step.fault(), target);
                if (problem != null) {
                    return problem;
                }
                injected.add(step.fault());
                Thread.sleep(step.length());
                cluster.heal();
            }
            return null;
        } finally {
            cluster.heal();
        }
    }

    private ClusterMember target(int number) {
        if (number != FaultPlan.PlannedFault.LEADER) {
            return cluster.members().get(number);
        }
        var leader = leader();
        return leader == null ? cluster.members().getFirst() : leader;
    }

    private @Nullable ClusterMember leader() {
        for (var member : cluster.members()) {
            if (withClient(member, MaintenanceClient::isLeader)) {
                return member;
            }
        }
        return null;
    }

    private @Nullable String inject(Fault fault, ClusterMember target)
            throws IOException, InterruptedException {
        switch (fault) {
            case KILL -> target.kill();
            case KILL_ALL -> {
                for (var member : cluster.members()) {
                    member.kill();
                }
            }
            case PAUSE -> target.pause();
            case ISOLATE -> {
                cutInbound(target);
                cutOutbound(target);
            }
            case DEAFEN -> cutInbound(target);
            case SILENCE -> cutOutbound(target);
            case CUT_CLIENTS -> {
                cluster.network().cut(SimulatedNetwork.CLIENTS, target.name());
                cluster.network().cut(target.name(), SimulatedNetwork.CLIENTS);
            }
            case SLOW_LINKS -> slow(target);
            case RESET_CONNECTIONS -> target.resetConnections();
            case DEFRAGMENT -> withClient(target, MaintenanceClient::defragment);
            case SNAPSHOT -> withClient(target, MaintenanceClient::snapshot);
            case COMPACT -> compact(target);
            case MOVE_LEADER -> moveLeader(target);
            case REPLACE -> {
                return new MemberReplacement(cluster, target).execute();
            }
            case RELOCATE -> {
                return new MemberRelocation(cluster, target).execute();
            }
            case FULL_DISK -> target.fillDisk();
            case SLOW_DISK -> target.slowDisk();
            case KILL_DATABASE -> database().kill();
            case PAUSE_DATABASE -> database().pause();
        }
        return null;
    }

    private void cutInbound(ClusterMember target) {
        cluster.linkedPeers(target).forEach(other -> cluster.network().cut(other, target.name()));
    }

    private void cutOutbound(ClusterMember target) {
        cluster.linkedPeers(target).forEach(other -> cluster.network().cut(target.name(), other));
    }

    private void slow(ClusterMember target) {
        for (var other : cluster.linkedPeers(target)) {
            cluster.network().delay(other, target.name(), SLOW_MILLIS);
            cluster.network().delay(target.name(), other, SLOW_MILLIS);
        }
    }

    private void compact(ClusterMember target) {
        try (var client = new MemberClient(target.port())) {
            var request = new ModelRequest.Compact(recorder.newestRevision());
            recorder.call("operator", target.name(), client, request, CALL_TIMEOUT);
        }
    }

    private void moveLeader(ClusterMember target) {
        var leader = leader();
        if (leader == null) {
            return;
        }
        var next = target == leader ? other(leader) : target;
        long id = withClient(next, MaintenanceClient::memberId);
        withClient(leader, maintenanceClient -> maintenanceClient.moveLeader(id));
    }

    private ClusterMember other(ClusterMember member) {
        return cluster.members().stream().filter(each -> each != member).findFirst().orElseThrow();
    }

    private PostgresContainer database() {
        return Objects.requireNonNull(cluster.database(), "the run has no database");
    }

    private static <T> T withClient(ClusterMember target, Function<MaintenanceClient, T> action) {
        try (var client = new MemberClient(target.port())) {
            return action.apply(new MaintenanceClient(client));
        }
    }
}
