package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The members of one store with their data and the network between them. */
public final class ProcessCluster implements AutoCloseable {

    private final EngineUnderTest engine;
    private final @Nullable PostgresContainer database;
    private final SimulatedNetwork network = new SimulatedNetwork();
    private final List<ClusterMember> members = new ArrayList<>();
    private final Thread lastResort = new Thread(this::destroy);

    /** Creates members with data in a local directory, or wherever the engine keeps it. */
    public ProcessCluster(EngineUnderTest engine, int size, Path directory, PortAllocator ports)
            throws IOException, InterruptedException {
        this(engine, size, directory, ports, false, null);
    }

    /**
     * @param disks whether each member gets its own file system
     * @param database of the engine {@link EngineUnderTest.KaptanEngine#onDatabase}; it belongs to the caller
     */
    public ProcessCluster(
            EngineUnderTest engine,
            int size,
            Path directory,
            PortAllocator ports,
            boolean disks,
            @Nullable PostgresContainer database)
            throws IOException, InterruptedException {
        this.engine = engine;
        this.database = database;
        // An interrupted run leaves no processes behind, either.
        Runtime.getRuntime().addShutdownHook(lastResort);
        for (int i = 1; i <= size; i++) {
            var name = "m" + i;
            var home = directory.resolve(name);
            members.add(
                    database == null
                            ? ClusterMember.among(this::opener, name, home, disks, ports, network)
                            : ClusterMember.on(database, name, home, ports, network));
        }
        for (var member : members) {
            start(member);
        }
    }

    /** The reason why members cannot have their own disks here, or null. */
    public static @Nullable String noDisks() throws IOException, InterruptedException {
        return LoopbackDisk.problem();
    }

    public List<ClusterMember> members() {
        return List.copyOf(members);
    }

    public SimulatedNetwork network() {
        return network;
    }

    public @Nullable PostgresContainer database() {
        return database;
    }

    /** The names of a member's link partners. */
    public List<String> neighbours(ClusterMember member) {
        if (!engine.elects()) {
            return List.of(SimulatedNetwork.DATABASE);
        }
        return members.stream().filter(other -> other != member).map(ClusterMember::name).toList();
    }

    /** Starts the member unless it runs or has crashed. Crashed members stay for inspection. */
    public void start(ClusterMember member) throws IOException {
        if (!member.isRunning() && !member.hasDied()) {
            member.start(engine, members.stream().map(ClusterMember::peer).toList());
        }
    }

    /** Ends every fault: restores links, restarts members, frees disks. */
    public void heal() throws IOException, InterruptedException {
        network.heal();
        if (database != null) {
            database.heal();
        }
        for (var member : members) {
            member.resume();
            start(member);
        }
    }

    private String opener(int localPort, int remotePort) {
        return members.stream()
                .filter(member -> member.holds(localPort, remotePort))
                .map(ClusterMember::name)
                .findFirst()
                .orElse(SimulatedNetwork.CLIENTS);
    }

    private void destroy() {
        for (var member : members) {
            try {
                member.close();
            } catch (IOException e) {
                System.err.println(member.name() + " is left behind: " + e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        destroy();
        Runtime.getRuntime().removeShutdownHook(lastResort);
    }
}
