package dev.kaptan.standalone.store;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentManager;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.CpuQuota;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceMetrics;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.config.StoreMember;
import dev.kaptan.standalone.config.StoreTopology;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.SharedEncryptionKeys;
import dev.kaptan.standalone.store.members.StoreMembershipClient;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;
import dev.kaptan.state.EmbeddedMember;
import dev.kaptan.state.StateProperties;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.store.LocalKeyValueStore;
import dev.kaptan.store.NoSpaceAlarmDisarmer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts the store members. It restarts an existing store, creates a new one, or scales a single
 * member up to several.
 */
public final class StoreComponent implements Component {

    public static final String NAME = "state-service";

    private static final Logger LOG = LoggerFactory.getLogger(StoreComponent.class);
    private static final Duration TIMEOUT = CpuQuota.stretch(Duration.ofSeconds(60));

    private final ClusterOptions options;
    private final ServiceSettings settings;
    private final List<StateNode> running = new CopyOnWriteArrayList<>();
    private final StoreTopology topology;
    private final CompletableFuture<LocalClient> local = new CompletableFuture<>();

    public StoreComponent(ServiceSettings settings) {
        this.options = settings.options();
        this.settings = settings;
        this.topology = new StoreTopology(options.dataDirectory());
    }

    @Override
    public String name() {
        return NAME;
    }

    /**
     * Returns whether the start adds members to an existing store, which takes long.
     *
     * @throws StartupException as {@link #needsScaleUp} does
     */
    public boolean changesMembers() {
        return pendingJoin() != null || needsScaleUp();
    }

    @Override
    public Status start(Cleanups stop) throws IOException {
        var plane = pendingJoin();
        if (plane != null) {
            join(plane, stop);
        } else if (needsScaleUp()) {
            scaleUp(stop);
        } else {
            // Several members start concurrently, because each waits for a quorum.
            var members =
                    stop.own(
                            new ComponentManager(
                                    options.storeMembers().stream().map(this::component).toList()));
            members.start(members.names());
        }
        receiveEncryptionKeys(stop);
        return Status.READY;
    }

    private void receiveEncryptionKeys(Cleanups stop) throws IOException {
        var plane = options.controlPlane();
        if (plane == null) {
            return;
        }
        var layout = new DataDirectoryLayout(options.dataDirectory());
        var keys =
                new SharedEncryptionKeys(
                        stop.own(openLocalStore(new SimpleMeterRegistry())),
                        plane.storeToken(),
                        layout);
        long member = running.getFirst().store().status().self().id();
        if (plane.joining()) {
            // The keys of the join command may predate a rotation. The API server starts later.
            EncryptionKeyReceiver.receiveFirst(keys, member);
        } else {
            EncryptionKeyReceiver.receiveIfPossible(keys, member);
        }
        stop.add(new EncryptionKeyReceiver(keys, member));
    }

    private Component component(StoreMember member) {
        return new Component() {
            @Override
            public String name() {
                return options.stateMembers() == 1 ? NAME : NAME + " " + member.name();
            }

            @Override
            public Status start(Cleanups stop) {
                var node =
                        startMember(
                                () -> settings.state(member, options.storeMembers(), false), stop);
                NoSpaceAlarmDisarmer.disarmIfBelowQuota(node);
                return Status.READY;
            }
        };
    }

    /** Returns the members that run in this process. */
    public List<StateNode> running() {
        return List.copyOf(running);
    }

    /**
     * Returns whether a single-member store must grow to the desired member count. For a new store,
     * records the count and returns false.
     *
     * @throws StartupException if the store has several members but not the desired number, or if
     *     the members' ports would change
     */
    boolean needsScaleUp() {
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

    /**
     * Returns the factory of the API server's store, or null if there are several members, which
     * the API server reaches over the network so that it can fail over.
     */
    public @Nullable Function<MeterRegistry, KeyValueStore> localStore() {
        return options.stateMembers() == 1 ? this::openLocalStore : null;
    }

    private KeyValueStore openLocalStore(MeterRegistry meters) {
        return new LocalKeyValueStore(
                local,
                new DiskReserveGuard(new DiskReserve(options.dataDirectory())),
                Clock.systemUTC(),
                meters);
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

    private StateNode startMember(Supplier<StateProperties> properties, Cleanups stop) {
        var node = stop.own(openMember(properties, stop.own(new ServiceMetrics()))).node();
        running.add(node);
        stop.add(() -> running.remove(node));
        return node;
    }

    /**
     * Returns the control plane configuration if this host has yet to join its store; otherwise
     * null.
     */
    private @Nullable ControlPlaneConfig pendingJoin() {
        var plane = options.controlPlane();
        return plane != null && plane.joining() ? plane : null;
    }

    /** Starts the member and joins it to the store. */
    private void join(ControlPlaneConfig plane, Cleanups stop) throws IOException {
        var own = options.storeMembers().getFirst();
        var join = new StoreMemberJoiner(plane, own);
        String cluster;
        try (var others =
                new StoreMembershipClient(ClusterOptions.store(plane.others(), settings.pki()))) {
            cluster = join.addMember(others, topology.recorded() > 0);
        }
        var store = startMember(() -> settings.state(own, cluster, true), stop).store();
        join.awaitPromotion(
                store::status, new DataDirectoryLayout(options.dataDirectory())::storeBytes);
        topology.record(1, options.port());
        plane.joined(plane.others()).write(options.dataDirectory());
    }

    /** Starts the existing member and adds the others one at a time. */
    private void scaleUp(Cleanups stop) {
        var members = options.storeMembers();
        LOG.info(
                "Scaling up the store in {} from one member to {}",
                options.dataDirectory(),
                members.size());
        saveMemberCount();
        var store =
                startMember(() -> settings.state(members.getFirst(), List.of(), false), stop)
                        .store();
        var storeScaleUp =
                new StoreScaleUp(
                        store::status,
                        url -> store.membership().add(url, false),
                        TIMEOUT.plus(topology.loadTime()));
        storeScaleUp.awaitKnown(members.getFirst());
        for (int i = 1; i < members.size(); i++) {
            var member = members.get(i);
            storeScaleUp.add(member);
            var cluster = members.subList(0, i + 1);
            startMember(() -> settings.state(member, cluster, true), stop);
            storeScaleUp.awaitVoters(i + 1);
        }
        topology.record(members.size(), options.port());
    }

    private EmbeddedMember openMember(
            Supplier<StateProperties> properties, ServiceMetrics metrics) {
        try {
            return new EmbeddedMember(
                    properties,
                    settings.environment(),
                    metrics.meters(),
                    metrics::scrape,
                    new StartupProgressReporter(options.dataDirectory())::report,
                    local::complete);
        } catch (IllegalStateException e) {
            if (!String.valueOf(e.getMessage()).contains("is damaged")) {
                throw e;
            }
            // Without a cause, because only the root cause's message is shown.
            throw new StartupException(
                    e.getMessage()
                            + (options.controlPlane() == null
                                    ? "; run kaptan restore FILE --force or kaptan snapshot load"
                                            + " NAME"
                                    : "; if the other control plane nodes are healthy, run"
                                            + " kaptan reset and join them again"),
                    null);
        }
    }
}
