package dev.kaptan.agent.host;

import dev.kaptan.agent.host.HelperContainer.Privileges;
import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;
import dev.kaptan.runtime.host.HostMounts;
import dev.kaptan.service.Sha256;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Runs host programs in a helper container on the host network. This requires access to Docker, but
 * not root. The container idles between calls and is removed by {@link #close}.
 */
public final class HelperContainerHostAccess
        implements PrivilegedHostAccess, RootCommands, AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** A volume may have millions of files. */
    private static final Duration TREE_TIMEOUT = Duration.ofHours(1);

    private static final List<String> NETWORK = List.of("NET_ADMIN", "NET_RAW");
    private static final Path SCRATCH = Path.of("/kaptan");
    private static final String HOST = "/host";
    private static final Path SYSTEMD = Path.of("/run/systemd");

    /**
     * Runs a command in a mount namespace whose mounts the engine sees: the agent's if it is named
     * and on this host, and otherwise that of the helper's parent, which belongs to the engine.
     */
    private static final String ENTER_HOST =
            """
            target=$(sed -n 's/^PPid:[^0-9]*//p' "/proc/$1/status")
            [ "$(readlink "/proc/$2/ns/mnt")" != "$3" ] || target=$2
            shift 3
            exec nsenter --target="$target" --mount -- "$@"
            """;

    private final ContainerRuntime runtime;
    private final @Nullable Path scratch;
    private final @Nullable Path tools;
    private final String name;

    /**
     * The directory whose mounts and files it changes; null if it is for the network or cgroups.
     */
    private final @Nullable Path volumes;

    private final HelperContainer container;
    private final KeyedMutex confined = new KeyedMutex();

    /** The containers of {@link #runDetached}, which {@link #close} leaves running. */
    private final Map<String, HelperContainer> detached = new HashMap<>();

    /**
     * @param name a unique name for the cluster, since several clusters may share a container
     *     engine
     * @param scratch a directory that has the same path for the agent and the engine; null for a
     *     container that manages cgroups instead of the network
     * @param tools the directory of the {@link NetworkToolsFetcher}, or null
     */
    public HelperContainerHostAccess(
            ContainerRuntime runtime, String name, @Nullable Path scratch, @Nullable Path tools) {
        this(runtime, name, scratch, tools, null);
    }

    private HelperContainerHostAccess(
            ContainerRuntime runtime,
            String name,
            @Nullable Path scratch,
            @Nullable Path tools,
            @Nullable Path volumes) {
        this.volumes = volumes;
        this.tools = tools;
        this.runtime = runtime;
        this.scratch = scratch;
        this.name = name;
        this.container = new HelperContainer(runtime, name, privileges());
    }

    /** Returns access to the host's cgroup files and its systemd. */
    static HelperContainerHostAccess forCgroups(ContainerRuntime runtime, String name) {
        return new HelperContainerHostAccess(runtime, name, null, null);
    }

    /**
     * Returns access to the host's mounts and files, or null if this process is root itself or is
     * not on Linux.
     *
     * @param node the agent's data directory
     */
    public static @Nullable HelperContainerHostAccess forVolumes(
            ContainerRuntime runtime, Path node) throws IOException {
        if (!Files.isDirectory(Path.of("/proc/self")) || HostNetworkRulesCleaner.isRoot()) {
            return null;
        }
        var name = "volumes-" + Sha256.hex(node.toRealPath().toString()).substring(0, 12);
        return new HelperContainerHostAccess(runtime, name, null, null, node);
    }

    @Override
    public synchronized void runAsRoot(List<String> command) throws IOException {
        require(exec(container, volumes == null ? command : onHost(volumes, command), TIMEOUT));
    }

    /** Uses a container of its own, in which nothing else is writable. */
    @Override
    public void runConfinedTo(Path directory, List<String> command) throws IOException {
        var mount = Mount.readWrite(directory.toString(), directory.toString());
        var unique = name + "-" + Sha256.hex(directory.toString()).substring(0, 12);
        confined.withLock(
                unique,
                () -> {
                    try (var own =
                            new HelperContainer(
                                    runtime,
                                    unique,
                                    new Privileges(List.of(mount), List.of(), false))) {
                        require(exec(own, command, TREE_TIMEOUT));
                    } catch (ContainerRuntimeException e) {
                        throw new IOException(e.getMessage(), e);
                    }
                });
    }

    private static void require(ExecResult result) throws IOException {
        if (result.exitCode() != 0) {
            throw new IOException(result.text().strip());
        }
    }

    /**
     * An engine may have a namespace of its own, which receives the host's mounts but returns none.
     */
    private List<String> onHost(Path directory, List<String> command) throws IOException {
        var namespace =
                HostMounts.isSourceOfPropagation(directory)
                        ? Files.readSymbolicLink(Path.of("/proc/self/ns/mnt")).toString()
                        : "none";
        var pids = Stream.of(container.pid(), ProcessHandle.current().pid()).map(String::valueOf);
        return Stream.of(
                        Stream.of("sh", "-c", ENTER_HOST, "enter-host"),
                        pids,
                        Stream.of(namespace),
                        command.stream())
                .flatMap(words -> words)
                .toList();
    }

    @Override
    public Path visiblePath(Path file) {
        return Path.of(HOST + file);
    }

    @Override
    public synchronized String runNft(String script) throws IOException {
        var directory = Objects.requireNonNull(scratch);
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("rules"), script);
        var result =
                exec(container, List.of("nft", "-f", SCRATCH.resolve("rules").toString()), TIMEOUT);
        if (result.exitCode() != 0) {
            throw new IOException(
                    result.text()
                            .strip()
                            .lines()
                            .findFirst()
                            .orElse("nft failed without an error message"));
        }
        return result.text();
    }

    @Override
    public synchronized @Nullable String output(List<String> command) {
        try {
            var result = exec(container, command, TIMEOUT);
            return result.exitCode() == 0 ? result.text() : null;
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public synchronized void setKernelFlag(Path file, boolean on) throws IOException {
        require(
                exec(
                        container,
                        List.of("sh", "-c", "echo %d >%s%s".formatted(on ? 1 : 0, HOST, file)),
                        TIMEOUT));
    }

    @Override
    public synchronized boolean runDetached(String owner, List<String> command) {
        try {
            detached(owner).adopt();
            return exec(detached(owner), command, TIMEOUT).exitCode() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public synchronized boolean endDetached(String owner) {
        try {
            detached(owner).close();
            return true;
        } catch (ContainerRuntimeException e) {
            return false;
        }
    }

    private HelperContainer detached(String owner) {
        return detached.computeIfAbsent(
                owner,
                absent ->
                        new HelperContainer(
                                runtime, owner, new Privileges(toolsMount(), NETWORK, false)));
    }

    private ExecResult exec(HelperContainer in, List<String> command, Duration timeout)
            throws IOException {
        if (tools != null) {
            Files.createDirectories(tools); // it is mounted now and may be populated later
        }
        var fetched = tools == null ? "" : new NetworkToolsFetcher(tools).bin() + ":";
        var search = "PATH=" + fetched + "/usr/sbin:/usr/bin:/sbin:/bin";
        return in.exec(Stream.concat(Stream.of("env", search), command.stream()).toList(), timeout);
    }

    /** systemd accepts calls on its private socket only from its own PID namespace. */
    private Privileges privileges() {
        var mounts = new ArrayList<>(toolsMount());
        mounts.add(Mount.readWrite("/proc", HOST + "/proc"));
        mounts.add(Mount.readWrite("/sys", HOST + "/sys"));
        boolean systemd = scratch == null && Files.isDirectory(SYSTEMD);
        if (scratch != null) {
            mounts.add(Mount.readOnly(scratch.toString(), SCRATCH.toString()));
        } else if (systemd) {
            mounts.add(Mount.readOnly(SYSTEMD.toString(), SYSTEMD.toString()));
        }
        return volumes == null
                ? new Privileges(mounts, NETWORK, systemd)
                : new Privileges(mounts, List.of("SYS_ADMIN", "SYS_CHROOT", "SYS_PTRACE"), true);
    }

    private List<Mount> toolsMount() {
        return tools == null
                ? List.of()
                : List.of(Mount.readOnly(tools.toString(), tools.toString()));
    }

    /** Removes the helper container. Running another program starts a new one. */
    @Override
    public synchronized void close() {
        container.close();
    }
}
