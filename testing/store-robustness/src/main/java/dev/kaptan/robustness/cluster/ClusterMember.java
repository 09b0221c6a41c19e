package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** One member: its process, the proxies in front of its ports, and its optional disk. */
public final class ClusterMember implements AutoCloseable {

    private static final long KILL_TIMEOUT_SECONDS = 20;

    /** The timeout for a clean shutdown, generous enough for loaded hosts. */
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final String name;
    private final Path directory;
    private final Path log;
    private final int clientPort;
    private final int peerPort;
    private final TcpProxy clients;

    /** The proxy for this member's peer traffic, or with PostgreSQL, its database traffic. */
    private volatile TcpProxy links;

    /** The proxy for the peer URL that {@link #move} switches to; null if there are no peers. */
    private volatile @Nullable TcpProxy alternateProxy;

    private final @Nullable LoopbackDisk disk;
    private final boolean onDatabase;
    private volatile @Nullable Process process;

    /** Whether the test killed the process or filled its disk, so that an exit is not a crash. */
    private volatile boolean exitExpected;

    private volatile boolean joining;

    private ClusterMember(
            String name,
            Path directory,
            @Nullable LoopbackDisk disk,
            int clientPort,
            int peerPort,
            TcpProxy clients,
            TcpProxy links,
            @Nullable TcpProxy alternateProxy,
            boolean onDatabase) {
        this.name = name;
        this.directory = directory;
        this.log = directory.resolveSibling(name + ".log");
        this.disk = disk;
        this.clientPort = clientPort;
        this.peerPort = peerPort;
        this.clients = clients;
        this.links = links;
        this.alternateProxy = alternateProxy;
        this.onDatabase = onDatabase;
    }

    /** Identifies the member that opened a TCP connection to a proxy. */
    interface ConnectionOwnerResolver {
        String ownerOf(int localPort, int remotePort);
    }

    /** Creates a member that replicates with others. */
    static ClusterMember withPeers(
            ConnectionOwnerResolver ownerResolver,
            String name,
            Path directory,
            boolean ownDisk,
            PortAllocator ports,
            SimulatedNetwork network)
            throws IOException, InterruptedException {
        int clientPort = ports.next();
        int peerPort = ports.next();
        var clients =
                new TcpProxy(
                        ports.next(), name, clientPort, port -> SimulatedNetwork.CLIENTS, network);
        var links = links(ownerResolver, name, ports.next(), peerPort, network);
        var alternateProxy = links(ownerResolver, name, ports.next(), peerPort, network);
        alternateProxy.disable();
        // Mount the disk last, so that an earlier failure cannot leave it mounted.
        var disk =
                ownDisk
                        ? new LoopbackDisk(directory.resolveSibling(name + ".img"), directory)
                        : null;
        return new ClusterMember(
                name, directory, disk, clientPort, peerPort, clients, links, alternateProxy, false);
    }

    private static TcpProxy links(
            ConnectionOwnerResolver ownerResolver,
            String name,
            int port,
            int peerPort,
            SimulatedNetwork network)
            throws IOException {
        return new TcpProxy(
                port, name, peerPort, from -> ownerResolver.ownerOf(from, port), network);
    }

    /** Creates a member that stores its data in PostgreSQL. */
    static ClusterMember withDatabase(
            PostgresContainer postgresContainer,
            String name,
            Path directory,
            PortAllocator ports,
            SimulatedNetwork network)
            throws IOException {
        int clientPort = ports.next();
        var clients =
                new TcpProxy(
                        ports.next(), name, clientPort, port -> SimulatedNetwork.CLIENTS, network);
        var links =
                new TcpProxy(
                        ports.next(),
                        SimulatedNetwork.DATABASE,
                        postgresContainer.port(),
                        port -> name,
                        network);
        return new ClusterMember(name, directory, null, clientPort, 0, clients, links, null, true);
    }

    public String name() {
        return name;
    }

    /** Returns the proxied client port. */
    public int port() {
        return clients.port();
    }

    /** Returns the proxied peer address. */
    public MemberLaunchSpec.Peer peer() {
        return new MemberLaunchSpec.Peer(name, links.port());
    }

    /** Returns the peer address that the member will have after {@link #move}. */
    public MemberLaunchSpec.Peer alternatePeer() {
        return new MemberLaunchSpec.Peer(name, requireAlternateProxy().port());
    }

    /**
     * Kills the member and switches it to its alternate peer URL. The old URL then refuses
     * connections.
     */
    public void move() throws InterruptedException {
        kill();
        var left = links;
        links = requireAlternateProxy();
        alternateProxy = left;
        left.disable();
        links.enable();
    }

    public boolean isRunning() {
        var running = process;
        return running != null && running.isAlive();
    }

    /** Returns whether the process exited unexpectedly. */
    public boolean hasCrashed() {
        return process != null && !isRunning() && !exitExpected;
    }

    boolean ownsConnection(int localPort, int remotePort) {
        var running = process;
        return running != null && TcpConnectionOwners.owns(running.pid(), localPort, remotePort);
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
        exitExpected = false;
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
        exitExpected = true;
        if (running != null) {
            running.destroyForcibly().waitFor();
        }
    }

    /** Stops the process cleanly with SIGTERM. */
    public void stop() throws InterruptedException {
        var running = process;
        exitExpected = true;
        if (running != null) {
            running.destroy();
            if (!running.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(name + " did not exit");
            }
        }
    }

    public void pause() throws IOException, InterruptedException {
        signal("STOP");
    }

    /** Sends SIGCONT to the process and ends any fault on its disk. */
    void resume() throws IOException, InterruptedException {
        signal("CONT");
        if (disk != null) {
            disk.heal();
        }
        if (isRunning()) {
            exitExpected = false;
        }
    }

    /** Fills the disk. The member may crash. */
    public void fillDisk() throws IOException, InterruptedException {
        exitExpected = true;
        disk().fill();
    }

    public void slowDisk() {
        disk().slowDown();
    }

    /** Deletes all data. The next start joins the existing cluster. */
    public void deleteData() throws IOException, InterruptedException {
        kill();
        joining = true;
        var data = directory.resolve(MemberLaunchSpec.DATA);
        if (Files.exists(data)) {
            DirectoryTrees.delete(data);
        }
    }

    /** Closes all of this member's peer and client connections. */
    public void resetConnections() {
        clients.reset();
        links.reset();
    }

    private TcpProxy requireAlternateProxy() {
        return Objects.requireNonNull(alternateProxy, () -> name + " has no peers");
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
        var other = alternateProxy;
        if (other != null) {
            other.close();
        }
        try {
            if (disk != null) {
                disk.heal();
            }
            var running = process;
            if (running != null) {
                // Use SIGKILL, which ends even a paused process.
                running.destroyForcibly().waitFor(KILL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(name + " may still be running", e);
        } finally {
            if (disk != null) {
                disk.close();
            }
        }
    }
}
