package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** One member: its process, the proxies before its ports, and its optional disk. */
public final class ClusterMember implements AutoCloseable {

    private static final long END_SECONDS = 20;

    /** Limits a clean shutdown, generously for loaded machines. */
    private static final long STOP_SECONDS = 60;

    private final String name;
    private final Path directory;
    private final Path log;
    private final int clientPort;
    private final int peerPort;
    private final TcpProxy clients;

    /** The proxy from the other members, or to the database. */
    private volatile TcpProxy links;

    /** The proxy for a second peer URL; null without peers. */
    private volatile @Nullable TcpProxy elsewhere;

    private final @Nullable LoopbackDisk disk;
    private final boolean onDatabase;
    private volatile @Nullable Process process;

    /** Whether this program ended the process or filled its disk. */
    private volatile boolean excused;

    private volatile boolean joining;

    private ClusterMember(
            String name,
            Path directory,
            @Nullable LoopbackDisk disk,
            int clientPort,
            int peerPort,
            TcpProxy clients,
            TcpProxy links,
            @Nullable TcpProxy elsewhere,
            boolean onDatabase) {
        this.name = name;
        this.directory = directory;
        this.log = directory.resolveSibling(name + ".log");
        this.disk = disk;
        this.clientPort = clientPort;
        this.peerPort = peerPort;
        this.clients = clients;
        this.links = links;
        this.elsewhere = elsewhere;
        this.onDatabase = onDatabase;
    }

    /** Maps a proxy connection to the member that opened it. */
    interface ConnectionOwnerResolver {
        String opener(int localPort, int remotePort);
    }

    /** Creates a member that replicates with others. */
    static ClusterMember among(
            ConnectionOwnerResolver others,
            String name,
            Path directory,
            boolean ownDisk,
            PortAllocator ports,
            SimulatedNetwork network)
            throws IOException, InterruptedException {
        int clientPort = ports.next();
        int peerPort = ports.next();
        var clients = new TcpProxy(ports.next(), name, clientPort, port -> SimulatedNetwork.CLIENTS, network);
        var links = links(others, name, ports.next(), peerPort, network);
        var elsewhere = links(others, name, ports.next(), peerPort, network);
        elsewhere.desert();
        // Mounts the disk last, so that no earlier failure leaves it mounted.
        var disk = ownDisk ? new LoopbackDisk(directory.resolveSibling(name + ".img"), directory) : null;
        return new ClusterMember(
                name, directory, disk, clientPort, peerPort, clients, links, elsewhere, false);
    }

    private static TcpProxy links(ConnectionOwnerResolver others, String name, int port, int peerPort, SimulatedNetwork network)
            throws IOException {
        return new TcpProxy(port, name, peerPort, from -> others.opener(from, port), network);
    }

    /** Creates an instance that uses a database. */
    static ClusterMember on(PostgresContainer database, String name, Path directory, PortAllocator ports, SimulatedNetwork network)
            throws IOException {
        int clientPort = ports.next();
        var clients = new TcpProxy(ports.next(), name, clientPort, port -> SimulatedNetwork.CLIENTS, network);
        var links =
                new TcpProxy(ports.next(), SimulatedNetwork.DATABASE, database.port(), port -> name, network);
        return new ClusterMember(name, directory, null, clientPort, 0, clients, links, null, true);
    }

    public String name() {
        return name;
    }

    /** The client endpoint, behind the proxy. */
    public int port() {
        return clients.port();
    }

    /** The peer URL, behind the proxy. */
    public MemberLaunchSpec.Peer peer() {
        return new MemberLaunchSpec.Peer(name, links.port());
    }

    /** The peer URL after a relocation. */
    public MemberLaunchSpec.Peer peerElsewhere() {
        return new MemberLaunchSpec.Peer(name, elsewhere().port());
    }

    /** Kills the member and moves it to its other peer URL. The old one refuses connections. */
    public void move() throws InterruptedException {
        kill();
        var left = links;
        links = elsewhere();
        elsewhere = left;
        left.desert();
        links.settle();
    }

    public boolean isRunning() {
        var running = process;
        return running != null && running.isAlive();
    }

    /** Whether the process ended unexpectedly. */
    public boolean hasDied() {
        return process != null && !isRunning() && !excused;
    }

    boolean holds(int localPort, int remotePort) {
        var running = process;
        return running != null && TcpConnectionOwners.holds(running.pid(), localPort, remotePort);
    }

    void start(EngineUnderTest engine, List<MemberLaunchSpec.Peer> cluster) throws IOException {
        Files.createDirectories(directory);
        var launch =
                new MemberLaunchSpec(
                        name,
                        directory,
                        clientPort,
                        peerPort,
                        cluster,
                        joining,
                        onDatabase ? links.port() : 0);
        excused = false;
        process =
                new ProcessBuilder(engine.command(launch))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
    }

    /** Kills the process as {@code kill -9} does. */
    public void kill() throws InterruptedException {
        var running = process;
        excused = true;
        if (running != null) {
            running.destroyForcibly().waitFor();
        }
    }

    /** Stops the process cleanly by SIGTERM. */
    public void stop() throws InterruptedException {
        var running = process;
        excused = true;
        if (running != null) {
            running.destroy();
            if (!running.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(name + " does not end");
            }
        }
    }

    public void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    /** Resumes the process and frees its disk. */
    void resume() throws IOException, InterruptedException {
        signal("CONT");
        if (disk != null) {
            disk.heal();
        }
        if (isRunning()) {
            excused = false;
        }
    }

    /** Fills the disk. The member may crash. */
    public void fillDisk() throws IOException, InterruptedException {
        excused = true;
        disk().fill();
    }

    public void slowDisk() {
        disk().slowDown();
    }

    /** Deletes all data. The next start joins the existing cluster. */
    public void loseData() throws IOException, InterruptedException {
        kill();
        joining = true;
        var data = directory.resolve(MemberLaunchSpec.DATA);
        if (Files.exists(data)) {
            DirectoryTrees.delete(data);
        }
    }

    /** Closes all connections with members and clients. */
    public void resetConnections() {
        clients.reset();
        links.reset();
    }

    private TcpProxy elsewhere() {
        return Objects.requireNonNull(elsewhere, () -> name + " is known to no other member");
    }

    private LoopbackDisk disk() {
        if (disk == null) {
            throw new IllegalStateException(name + " has no disk of its own");
        }
        return disk;
    }

    private void signal(String signal) throws IOException, InterruptedException {
        var running = process;
        if (running != null && running.isAlive()) {
            new ProcessBuilder("kill", "-" + signal, Long.toString(running.pid()))
                    .start()
                    .waitFor(5, TimeUnit.SECONDS);
        }
    }

    @Override
    public void close() throws IOException {
        clients.close();
        links.close();
        var other = elsewhere;
        if (other != null) {
            other.close();
        }
        try {
            if (disk != null) {
                disk.heal();
            }
            var running = process;
            if (running != null) {
                // Works on a stopped process, too.
                running.destroyForcibly().waitFor(END_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(name + " may still run", e);
        } finally {
            if (disk != null) {
                disk.close();
            }
        }
    }
}
