package dev.kaptan.standalone.store;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.client.boot.EmbeddedService;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ComponentArguments;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.members.StoreMembershipClient;
import dev.kaptan.standalone.startup.StartupException;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;
import dev.kaptan.state.EmbeddedMember;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.StateNode;

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Starts the store members. It restarts an existing store, creates a new one, or scales a single
 * member up to several.
 */
public final class StoreStarter {

    private static final Logger LOG = LoggerFactory.getLogger(StoreStarter.class);
    private static final Duration TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(60));

    private final ClusterOptions options;
    private final ComponentArguments arguments;
    private final StoreTopology topology;
    private final CompletableFuture<LocalClient> local = new CompletableFuture<>();

    public StoreStarter(ClusterOptions options, ComponentArguments arguments) {
        this.options = options;
        this.arguments = arguments;
        this.topology = new StoreTopology(options.dataDirectory());
    }

    /** Returns the desired members. */
    public List<StoreMember> members() {
        return options.storeMembers();
    }

    /**
     * Returns whether a single-member store must grow to the desired member count. For a new store,
     * records the count and returns false.
     *
     * @throws StartupException if the store has several members but not the desired number, or if
     *     the members' ports would change
     */
    public boolean needsScaleUp() {
        int recorded = topology.recorded();
        if (recorded == 0) {
            topology.record(options.stateMembers(), options.port());
            return false;
        }
        if (recorded == 1 && options.stateMembers() > 1) {
            return true;
        }
        if (recorded != options.stateMembers()) {
            throw new StartupException(
                    "the store in "
                            + options.dataDirectory()
                            + " has "
                            + recorded
                            + " members: start it with --state-members "
                            + recorded,
                    null);
        }
        if (recorded > 1) {
            requireSamePorts(recorded);
        }
        return false;
    }

    /**
     * Fails if the peer ports would change. As in etcd, each member stores its peers' addresses.
     */
    private void requireSamePorts(int members) {
        int recorded = topology.recordedPort();
        if (recorded == 0) {
            topology.record(members, options.port());
        } else if (recorded != options.port()) {
            throw new StartupException(
                    "the members of the store in "
                            + options.dataDirectory()
                            + " connect to each other on ports derived from --port "
                            + recorded
                            + ": start it with that port, or back it up, restore the backup (which"
                            + " creates a new store) and start that with --port "
                            + options.port(),
                    null);
        }
    }

    /** A running member. */
    public record RunningMember(StateNode node, EmbeddedService service) {}

    /**
     * Returns the factory of the API server's store, or null if there are several members, which
     * the API server reaches over the network so that it can fail over.
     */
    public @Nullable Function<MeterRegistry, KeyValueStore> localStore() {
        return options.stateMembers() == 1
                ? meters ->
                        new LocalKeyValueStore(
                                local,
                                new DiskReserve(options.dataDirectory()),
                                Clock.systemUTC(),
                                meters)
                : null;
    }

    public RunningMember start(StoreMember member) {
        var started = startMember(arguments.state(member, members(), false));
        NoSpaceAlarmDisarmer.disarmIfBelowQuota(started.node());
        return started;
    }

    /**
     * Saves the member count and port before a scale-up. If it is interrupted, the next start needs
     * the new members to reach a quorum.
     */
    private void saveMemberCount() {
        var file = new ConfigFile(options.dataDirectory());
        try {
            file.write(
                    file.read()
                            .with(ClusterSetting.STATE_MEMBERS, options.stateMembers())
                            .with(ClusterSetting.PORT, options.port()));
        } catch (IOException e) {
            throw new StartupException(
                    DataDirectoryMarker.unwritableMessage(options.dataDirectory(), e), e);
        }
    }

    private RunningMember startMember(String... properties) {
        var node = new CompletableFuture<StateNode>();
        var service = EmbeddedService.start(parts -> node.complete(assemble(parts)), properties);
        return new RunningMember(node.join(), service);
    }

    private StateNode assemble(EmbeddedService service) throws IOException {
        var member = openMember(service);
        service.onClose(member::close);

        return member.node();
    }

    /**
     * Returns the control plane configuration if this host has yet to join its store; otherwise
     * null.
     */
    public @Nullable ControlPlaneConfig pendingJoin() {
        var plane = options.controlPlane();
        return plane != null && plane.joining() ? plane : null;
    }

    /**
     * Starts the member and joins it to the store. The member is passed to {@code running} as soon
     * as it starts.
     */
    public void join(ControlPlaneConfig plane, Consumer<RunningMember> running) throws IOException {
        var own = members().getFirst();
        var join = new StoreMemberJoiner(plane, own);
        String cluster;
        try (var others =
                new StoreMembershipClient(ClusterOptions.store(plane.others(), arguments.pki()))) {
            cluster = join.addMember(others, topology.recorded() > 0);
        }
        var started = startMember(arguments.state(own, cluster, true));
        running.accept(started);
        var store = started.node().store();
        join.awaitPromotion(
                store::status, new DataDirectoryLayout(options.dataDirectory())::storeBytes);
        topology.record(1, options.port());
        plane.joined(plane.others()).write(options.dataDirectory());
    }

    /**
     * Starts the existing member and adds the others one at a time. Each is passed to {@code
     * running} as soon as it starts.
     */
    public void scaleUp(Consumer<RunningMember> running) {
        var members = members();
        LOG.info(
                "Scaling up the store in {} from one member to {}",
                options.dataDirectory(),
                members.size());
        saveMemberCount();
        var first = startMember(arguments.state(members.getFirst(), List.of(), false));
        running.accept(first);
        var store = first.node().store();
        var storeScaleUp =
                new StoreScaleUp(
                        store::status,
                        url -> store.membership().add(url, false),
                        TIMEOUT.plus(topology.loadTime()));
        storeScaleUp.awaitKnown(members.getFirst());
        for (int i = 1; i < members.size(); i++) {
            var member = members.get(i);
            storeScaleUp.add(member);
            running.accept(startMember(arguments.state(member, members.subList(0, i + 1), true)));
            storeScaleUp.awaitVoters(i + 1);
        }
        topology.record(members.size(), options.port());
    }

    private EmbeddedMember openMember(EmbeddedService service) {
        try {
            return new EmbeddedMember(
                    service.environment(),
                    service.meters(),
                    service::scrape,
                    new StartupProgressReporter(options.dataDirectory())::report,
                    local::complete);
        } catch (IllegalStateException e) {
            if (!String.valueOf(e.getMessage()).contains("is damaged")) {
                throw e;
            }
            // Without a cause, because only the root cause's message is shown.
            throw new IllegalStateException(
                    e.getMessage()
                            + (options.controlPlane() == null
                                    ? "; run kaptan restore FILE --force or kaptan snapshot load"
                                            + " NAME"
                                    : "; if the other control plane nodes are healthy, run"
                                            + " kaptan reset and join them again"));
        }
    }
}
