package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The member processes of one store, with their data and the network between them. */
public final class ProcessCluster implements AutoCloseable {

    private final EngineUnderTest engine;
    private final @Nullable PostgresContainer postgresContainer;
    private final SimulatedNetwork network = new SimulatedNetwork();
    private final List<ClusterMember> members = new ArrayList<>();
    private final Thread shutdownHook = new Thread(this::destroy);

    /** Creates a cluster without per-member disks or a database container. */
    public ProcessCluster(EngineUnderTest engine, int size, Path directory, PortAllocator ports)
            throws IOException, InterruptedException {
        this(engine, size, directory, ports, false, null);
    }

    /**
     * Creates a cluster without starting it.
     *
     * @param disks whether each member gets its own file system
     * @param postgresContainer the database for {@link EngineUnderTest.KaptanEngine#onDatabase};
     *     the caller closes it
     */
    public ProcessCluster(
            EngineUnderTest engine,
            int size,
            Path directory,
            PortAllocator ports,
            boolean disks,
            @Nullable PostgresContainer postgresContainer)
            throws IOException, InterruptedException {
        this.engine = engine;
        this.postgresContainer = postgresContainer;
        // Stop the member processes even if the run is interrupted.
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        for (int i = 1; i <= size; i++) {
            var name = "m" + i;
            var home = directory.resolve(name);
            members.add(
                    postgresContainer == null
                            ? ClusterMember.withPeers(
                                    this::connectionOwner, name, home, disks, ports, network)
                            : ClusterMember.withDatabase(
                                    postgresContainer, name, home, ports, network));
        }
        for (var member : members) {
            start(member);
        }
    }

    /** Returns why members cannot have their own disks on this host, or null if they can. */
    public static @Nullable String diskUnsupportedReason()
            throws IOException, InterruptedException {
        return LoopbackDisk.unavailableReason();
    }

    public List<ClusterMember> members() {
        return List.copyOf(members);
    }

    public SimulatedNetwork network() {
        return network;
    }

    public @Nullable PostgresContainer database() {
        return postgresContainer;
    }

    /** Returns the names of a member's peers: the other members, or the database. */
    public List<String> linkedPeers(ClusterMember member) {
        if (!engine.usesRaft()) {
            return List.of(SimulatedNetwork.DATABASE);
        }
        return members.stream().filter(other -> other != member).map(ClusterMember::name).toList();
    }

    /**
     * Starts the member unless it is running or has crashed. Crashed members are left for
     * inspection.
     */
    public void start(ClusterMember member) throws IOException {
        if (!member.isRunning() && !member.hasCrashed()) {
            member.start(engine, members.stream().map(ClusterMember::peer).toList());
        }
    }

    /** Ends every fault: restores links, restarts members, frees disks. */
    public void heal() throws IOException, InterruptedException {
        network.heal();
        if (postgresContainer != null) {
            postgresContainer.heal();
        }
        for (var member : members) {
            member.resume();
            start(member);
        }
    }

    private String connectionOwner(int localPort, int remotePort) {
        return members.stream()
                .filter(member -> member.ownsConnection(localPort, remotePort))
                .map(ClusterMember::name)
                .findFirst()
                .orElse(SimulatedNetwork.CLIENTS);
    }

    private void destroy() {
        for (var member : members) {
            try {
                member.close();
            } catch (IOException e) {
                System.err.println(member.name() + " could not be cleaned up: " + e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        destroy();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
}
