package dev.kaptan.cli.store;

import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.ServiceArguments;
import dev.kaptan.cli.config.StoreMember;
import dev.kaptan.cli.config.StoreMembersFile;
import dev.kaptan.cli.datadir.ClusterSetting;
import dev.kaptan.cli.datadir.ConfigFile;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.datadir.DataDirectoryMarker;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.members.StoreMembershipClient;
import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.cli.startup.StartupProgress;
import dev.kaptan.state.StateApplication;
import dev.kaptan.state.node.StateNode;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Decides how the members of the store start: as they were, as new ones, or one grown to more. */
public final class StoreStarter {

    private static final Logger LOG = LoggerFactory.getLogger(StoreStarter.class);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ClusterOptions options;
    private final ServiceArguments arguments;
    private final StoreMembersFile size;

    public StoreStarter(ClusterOptions options, ServiceArguments arguments) {
        this.options = options;
        this.arguments = arguments;
        this.size = new StoreMembersFile(options.dataDirectory());
    }

    /** The members that it shall have. */
    public List<StoreMember> members() {
        return options.storeMembers();
    }

    /**
     * Whether the store has to grow first. How many members a new one has is recorded here, before any of them starts.
     * @throws StartupException if it has another number of members than it shall have, and not one alone that can grow; or if several would not find each other
     */
    public boolean grows() {
        int recorded = size.recorded();
        if (recorded == 0) {
            size.record(options.stateMembers(), options.port());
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

    /** As with etcd: where members are is known to the members, not only to their settings. */
    private void requireSamePorts(int members) {
        int recorded = size.recordedPort();
        if (recorded == 0) {
            size.record(members, options.port());
        } else if (recorded != options.port()) {
            throw new StartupException(
                    "the members of the store in "
                            + options.dataDirectory()
                            + " find each other at ports that follow from --port "
                            + recorded
                            + ": start it with that, or back it up, restore the backup (which"
                            + " begins a new store) and start that with --port "
                            + options.port(),
                    null);
        }
    }

    public ConfigurableApplicationContext start(StoreMember member) {
        var started = startMember(arguments.state(member, members(), false));
        NoSpaceAlarm.disarmWhereThereIsRoom(started.getBean(StateNode.class));
        return started;
    }

    /** After an interrupted growth, the first member alone may have no quorum. */
    private void storeMemberCount() {
        var file = new ConfigFile(options.dataDirectory());
        try {
            file.write(
                    file.read()
                            .with(ClusterSetting.STATE_MEMBERS, options.stateMembers())
                            .with(ClusterSetting.PORT, options.port()));
        } catch (IOException e) {
            throw new StartupException(DataDirectoryMarker.unwritable(options.dataDirectory(), e), e);
        }
    }

    private ConfigurableApplicationContext startMember(String... properties) {
        return StateApplication.start(new StartupProgress(options.dataDirectory())::tell, properties);
    }

    /** The control plane whose store this machine's member has yet to join; null for none. */
    public @Nullable ControlPlaneConfig joining() {
        var plane = options.controlPlane();
        return plane != null && plane.joining() ? plane : null;
    }

    /** Starts the member and brings it into the store; it is handed to {@code running} at once. */
    public void join(ControlPlaneConfig plane, Consumer<ConfigurableApplicationContext> running)
            throws IOException {
        var own = members().getFirst();
        var join = new StoreMemberJoin(plane, own);
        String cluster;
        try (var others = new StoreMembershipClient(ClusterOptions.store(plane.others(), arguments.pki()))) {
            cluster = join.announce(others, size.recorded() > 0);
        }
        var started = startMember(arguments.state(own, cluster, true));
        running.accept(started);
        var store = started.getBean(StateNode.class).store();
        join.awaitVote(store::status, new DataDirectoryLayout(options.dataDirectory())::storeBytes);
        size.record(1, options.port());
        plane.joined(plane.others()).write(options.dataDirectory());
    }

    /**
     * Starts the single member and adds one after the other, as one would by hand; what has started
     * is handed to {@code running} at once.
     */
    public void grow(Consumer<ConfigurableApplicationContext> running) {
        var members = members();
        LOG.info(
                "the store in {} grows from one member to {}",
                options.dataDirectory(),
                members.size());
        storeMemberCount();
        var first = startMember(arguments.state(members.getFirst(), List.of(), false));
        running.accept(first);
        var store = first.getBean(StateNode.class).store();
        var growth =
                new StoreScaleUp(
                        store::status,
                        url -> store.membership().add(url, false),
                        PATIENCE.plus(size.loadTime()));
        growth.awaitKnown(members.getFirst());
        for (int i = 1; i < members.size(); i++) {
            var member = members.get(i);
            growth.add(member);
            running.accept(startMember(arguments.state(member, members.subList(0, i + 1), true)));
            growth.awaitVoters(i + 1);
        }
        size.record(members.size(), options.port());
    }
}
