package dev.kaptan.standalone.config;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.linux.Rootless;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Checks that the ports of a standalone cluster are free before any service starts. */
public final class ListenPortChecker {

    /** The lowest port for random selection. The range ends below the kernel's ephemeral ports. */
    private static final int FIRST_SPARE = 12_000;

    private static final int LAST_SPARE = 28_000;
    private static final int MAX_ATTEMPTS = 100;

    /**
     * A port that a component listens on.
     *
     * @param option the flag that changes the port
     */
    private record Listener(int port, String owner, String option) {}

    private final List<Listener> listeners = new ArrayList<>();

    private ListenPortChecker(ClusterOptions options) {
        add(options.port(), "the API", "--port");
        if (options.etcd() == null) {
            for (var member : options.storeMembers()) {
                add(member.port(), "the state service", "--state-port");

                if (options.stateMembers() > 1 || options.controlPlane() != null) {
                    add(member.peerPort(), "the state service peer port", "--port");
                }
            }
        }
        add(options.offsetPort(10257), "the controller health endpoint", "--port");
        add(options.offsetPort(10259), "the scheduler health endpoint", "--port");
        for (int i = 0; i < options.agents() && (i == 0 || !options.allowsSeparateNodes()); i++) {
            add(options.agentPort(i), "the agent of " + options.nodeNames().get(i), "--port");
        }
    }

    private void add(int port, String owner, String option) {
        listeners.add(new Listener(port, owner, option));
    }

    /**
     * Checks that all ports are free.
     *
     * @throws StartupException naming the first port that is out of range, in use or assigned
     *     twice, and the flag that changes it
     */
    public static void requireFree(ClusterOptions options) {
        var problem = new ListenPortChecker(options).findProblem();
        if (problem.isPresent()) {
            throw new StartupException(problem.get(), null);
        }
    }

    /**
     * Returns the options with a random API port and store port, such that all derived ports are
     * free.
     *
     * @throws StartupException if 100 attempts fail
     */
    public static ClusterOptions withRandomFreePorts(
            ClusterOptions options, RandomGenerator random) {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            var moved =
                    options.withPorts(
                            random.nextInt(FIRST_SPARE, LAST_SPARE),
                            random.nextInt(FIRST_SPARE, LAST_SPARE));
            if (areFree(moved)) {
                return moved;
            }
        }
        throw new StartupException(
                "no free ports were found between " + FIRST_SPARE + " and " + LAST_SPARE, null);
    }

    /** Returns the ports that a cluster without root needs only on its own network. */
    public static List<Integer> internalPorts(ClusterOptions options) {
        return new ListenPortChecker(options)
                .listeners.stream()
                        .map(Listener::port)
                        .filter(port -> port != options.port())
                        .toList();
    }

    /** Returns a message for each port of the host that is in use, or for the first invalid one. */
    public static List<String> problems(ClusterOptions options) {
        var ports = new ListenPortChecker(options);
        var internal = Rootless.isEntered() ? internalPorts(options) : List.<Integer>of();
        return ports.outOfRange()
                .or(ports::duplicate)
                .map(List::of)
                .orElseGet(() -> ports.inUse(internal).toList());
    }

    static boolean areFree(ClusterOptions options) {
        return new ListenPortChecker(options).findProblem().isEmpty();
    }

    private Optional<String> findProblem() {
        return outOfRange().or(this::duplicate).or(() -> inUse(List.of()).findFirst());
    }

    private Optional<String> outOfRange() {
        return listeners.stream()
                .filter(each -> each.port() < 1 || each.port() > 65535)
                .findFirst()
                .map(each ->
                        "%s would listen on port %d, which is out of range: choose another %s"
                                .formatted(each.owner(), each.port(), each.option()));
    }

    private Optional<String> duplicate() {
        Map<Integer, Listener> seen = new HashMap<>();
        for (var each : listeners) {
            var other = seen.putIfAbsent(each.port(), each);
            if (other != null) {
                return Optional.of(
                        "port %d would be used by both %s (set by %s) and %s (set by %s): choose different ports"
                                .formatted(
                                        each.port(),
                                        other.owner(),
                                        other.option(),
                                        each.owner(),
                                        each.option()));
            }
        }
        return Optional.empty();
    }

    private Stream<String> inUse(List<Integer> except) {
        return listeners.stream()
                .filter(each -> !except.contains(each.port()) && isInUse(each.port()))
                .map(each ->
                        "port %d is in use (%s): stop the process that listens on it, or choose another port with %s"
                                .formatted(each.port(), each.owner(), each.option()));
    }

    public static boolean isInUse(int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(
                    new InetSocketAddress(InetAddress.getByName(ClusterOptions.LOOPBACK), port));
            return false;
        } catch (IOException e) {
            return true;
        }
    }
}
