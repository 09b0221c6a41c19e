package dev.kaptan.state.ratis;

import dev.kaptan.state.log.LogStatus;
import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedStateMachine;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A Raft group whose members run in this JVM on loopback, each with its own directory.
 *
 * @param <R> the state machine's result type
 * @param <M> the state machine type
 */
public final class TestRaftGroup<R, M extends ReplicatedStateMachine<R>> implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path directory;
    private final Supplier<M> hosts;
    private final long snapshotBytes;
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Map<String, String> moved = new LinkedHashMap<>();
    private final Map<String, RunningMember<R, M>> running =
            Collections.synchronizedMap(new LinkedHashMap<>());

    private RatisSettings.PeerTls tls;

    /** A running member. */
    public record RunningMember<R, M>(String name, ReplicatedLog<R> log, M host) {}

    public TestRaftGroup(Path directory, long snapshotBytes, Supplier<M> hosts) {
        this.directory = directory;
        this.snapshotBytes = snapshotBytes;
        this.hosts = hosts;
    }

    /** Makes the members that start from now on require each other's certificates. */
    void useTls(RatisSettings.PeerTls files) {
        tls = files;
    }

    /** Assigns addresses to the named members. */
    public void assignAddresses(String... names) {
        for (var name : names) {
            addresses.computeIfAbsent(name, each -> "127.0.0.1:" + FreePort.any());
        }
    }

    /** Starts a group of new or previously stopped members. */
    public void start(String... names) throws IOException {
        assignAddresses(names);
        for (var name : names) {
            launch(name, false, List.of(names));
        }
    }

    /** Starts a member that was added to the running group. */
    public RunningMember<R, M> join(String name) throws IOException {
        return launch(name, true, List.copyOf(addresses.keySet()));
    }

    /** Starts or restarts a member with the given state machine. */
    public ReplicatedLog<R> open(String name, M host) throws IOException {
        return launch(name, false, List.copyOf(addresses.keySet()), host).log();
    }

    public RunningMember<R, M> restart(String name) throws IOException {
        return launch(name, false, List.copyOf(addresses.keySet()));
    }

    /** Returns the peer URL that a member will have. */
    public String peerUrl(String name) {
        assignAddresses(name);
        return "http://" + addressOf(name);
    }

    /**
     * Gives a member a new address from its next start, without changing the other members'
     * settings.
     */
    public String move(String name) {
        moved.put(name, "127.0.0.1:" + FreePort.any());
        return peerUrl(name);
    }

    public String moveBack(String name) {
        moved.remove(name);
        return peerUrl(name);
    }

    public void stop(String name) {
        var member = running.remove(name);
        if (member != null) {
            member.log().close();
        }
    }

    /** Stops a member and discards its name and address. */
    public void discard(String name) {
        stop(name);
        addresses.remove(name);
        moved.remove(name);
    }

    public void wipe(String name) throws IOException {
        stop(name);
        try (var files = Files.walk(directory.resolve(name))) {
            files.sorted(Comparator.reverseOrder()).forEach(TestRaftGroup::delete);
        }
    }

    public RunningMember<R, M> member(String name) {
        return running.get(name);
    }

    public List<RunningMember<R, M>> members() {
        return List.copyOf(running.values());
    }

    public RunningMember<R, M> leader() {
        var found = new ArrayList<RunningMember<R, M>>();
        await(
                "somebody leads",
                () -> {
                    running.values().stream()
                            .filter(each -> each.log().status().isLeader())
                            .max(Comparator.comparingLong(each -> each.log().term()))
                            .ifPresent(found::add);
                    return !found.isEmpty();
                });
        return found.getFirst();
    }

    public RunningMember<R, M> follower() {
        var leader = leader();
        return running.values().stream().filter(each -> each != leader).findFirst().orElseThrow();
    }

    public LogStatus.Member memberOf(String name) {
        return leader().log().status().members().stream()
                .filter(each -> name.equals(each.name()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no member " + name));
    }

    /**
     * Retries the leadership transfer until the member is the leader. On a slow host it may be
     * rejected, or another member may be elected.
     */
    void makeLeader(String name) {
        long id = member(name).log().status().self().id();
        await(
                name + " leads",
                () -> {
                    var leader = leader();
                    if (leader.name().equals(name)) {
                        return true;
                    }
                    try {
                        leader.log().membership().transferLeadership(id);
                    } catch (MembershipException notYet) {
                        // An election is in progress, or the member has not caught up.
                    }
                    return false;
                });
    }

    /** Removes a member, retrying while the others appear to be down. */
    void remove(long id) {
        awaitAccepted(
                "it is removed",
                () -> {
                    var membership = leader().log().membership();
                    if (leader().log().status().members().stream()
                            .anyMatch(each -> each.id() == id)) {
                        membership.remove(id);
                    }
                });
    }

    /** Retries a membership change until it is accepted. */
    static void awaitAccepted(String what, Runnable change) {
        await(
                what,
                () -> {
                    try {
                        change.run();
                        return true;
                    } catch (MembershipException notYet) {
                        return false;
                    }
                });
    }

    public static void await(String what, BooleanSupplier condition) {
        Polling.await(what, TIMEOUT).until(condition::getAsBoolean);
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    private RunningMember<R, M> launch(String name, boolean joins, List<String> names)
            throws IOException {
        return launch(name, joins, names, hosts.get());
    }

    private RunningMember<R, M> launch(String name, boolean joins, List<String> names, M host)
            throws IOException {
        var log = new RatisLog<>(settings(name, joins, names), host, message -> {});
        var member = new RunningMember<>(name, (ReplicatedLog<R>) log, host);
        running.put(name, member);
        return member;
    }

    private RatisSettings settings(String name, boolean joins, List<String> names)
            throws IOException {
        var own = Files.createDirectories(directory.resolve(name));
        var peers =
                names.stream()
                        .map(each ->
                                new RatisSettings.Peer(
                                        each,
                                        each.equals(name) ? addressOf(name) : addresses.get(each)))
                        .toList();
        int port = Integer.parseInt(addressOf(name).split(":")[1]);
        var transport =
                new RatisSettings.TransportSettings(
                        new InetSocketAddress("127.0.0.1", port), tls, Duration.ofMillis(800));
        return new RatisSettings(
                own,
                "test",
                name,
                peers,
                1 << 20,
                snapshotBytes,
                Duration.ofSeconds(6),
                List.of("http://client-of-" + name),
                transport,
                joins);
    }

    private String addressOf(String name) {
        return moved.getOrDefault(name, addresses.get(name));
    }

    private static void delete(Path path) {
        try {
            Files.delete(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
