package dev.kaptan.agent.host;

import dev.kaptan.network.proxy.PrivilegedHostAccess;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.builtin.BuiltInImage;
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

    /** The directories that hold programs and their libraries, on any distribution. */
    private static final List<String> PROGRAM_DIRECTORIES =
            List.of("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc");

    private final ContainerRuntime runtime;
    private final @Nullable Path scratch;
    private final @Nullable Path tools;
    private final PodIdentity identity;

    /**
     * The directory whose mounts and files it changes; null if it is for the network or cgroups.
     */
    private final @Nullable Path volumes;

    private @Nullable String container;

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
        this.identity = new PodIdentity("kube-system", "host-access", "host-access-" + name);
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
        var result = exec(volumes == null ? command : onHost(volumes, command));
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
        var pids = Stream.of(helperPid(), ProcessHandle.current().pid()).map(String::valueOf);
        return Stream.of(
                        Stream.of("sh", "-c", ENTER_HOST, "enter-host"),
                        pids,
                        Stream.of(namespace),
                        command.stream())
                .flatMap(words -> words)
                .toList();
    }

    private long helperPid() throws IOException {
        try {
            var pid = runtime.pid(ensureContainer());
            if (pid == null) { // as after a restart of the engine
                container = null;
                pid = runtime.pid(ensureContainer());
            }
            if (pid == null) {
                throw new IOException("the helper container has exited");
            }
            return pid;
        } catch (ContainerRuntimeException e) {
            container = null;
            throw new IOException(e.getMessage(), e);
        }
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
        var result = exec(List.of("nft", "-f", SCRATCH.resolve("rules").toString()));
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
            var result = exec(command);
            return result.exitCode() == 0 ? result.text() : null;
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public synchronized void setKernelFlag(Path file, boolean on) throws IOException {
        var result = exec(List.of("sh", "-c", "echo %d >%s%s".formatted(on ? 1 : 0, HOST, file)));
        if (result.exitCode() != 0) {
            throw new IOException(result.text().strip());
        }
    }

    private ExecResult exec(List<String> command) throws IOException {
        try {
            if (tools != null) {
                Files.createDirectories(tools); // it is mounted now and may be populated later
            }
            var fetched = tools == null ? "" : new NetworkToolsFetcher(tools).bin() + ":";
            var search = "PATH=" + fetched + "/usr/sbin:/usr/bin:/sbin:/bin";
            return runtime.exec(
                    ensureContainer(),
                    Stream.concat(Stream.of("env", search), command.stream()).toList(),
                    TIMEOUT);
        } catch (ContainerRuntimeException e) {
            container = null;
            throw new IOException(e.getMessage(), e);
        }
    }

    private String ensureContainer() {
        var known = container;
        if (known == null) {
            close(); // removes leftovers of a crash
            known = start();
            container = known;
        }
        return known;
    }

    /** systemd accepts calls on its private socket only from its own PID namespace. */
    private String start() {
        boolean hostPid = volumes != null || (scratch == null && Files.isDirectory(SYSTEMD));
        var sandbox =
                runtime.runSandbox(
                        new SandboxSpec(
                                identity, 0, null, true, hostPid, false, false, false, List.of(),
                                null, Map.of(), Map.of(), null, false));
        var reference = BuiltInImage.PAUSE.reference();
        var image = runtime.image(reference);
        if (image == null) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.IMAGE_NOT_FOUND,
                    "the image " + reference + " is missing");
        }
        var id =
                runtime.createContainer(
                        sandbox,
                        new ContainerSpec(
                                identity,
                                "host",
                                0,
                                image.id(),
                                reference,
                                null,
                                null,
                                List.of(),
                                null,
                                mounts(),
                                ContainerResources.bestEffort(),
                                security(),
                                false,
                                false,
                                false,
                                null,
                                Map.of(),
                                null,
                                List.of()));
        runtime.startContainer(id);
        return id;
    }

    /** The engine's AppArmor profile forbids mounts. */
    private SecurityContext security() {
        var capabilities =
                volumes != null
                        ? List.of("SYS_ADMIN", "SYS_CHROOT", "SYS_PTRACE")
                        : List.of("NET_ADMIN", "NET_RAW");
        return new SecurityContext(
                0L,
                0L,
                List.of(),
                false,
                false,
                capabilities,
                List.of(),
                false,
                null,
                volumes != null ? "unconfined" : null,
                null,
                false,
                false);
    }

    private List<Mount> mounts() {
        var mounts = new ArrayList<Mount>();
        PROGRAM_DIRECTORIES.stream()
                .filter(directory -> Files.exists(Path.of(directory)))
                .forEach(directory -> mounts.add(Mount.readOnly(directory, directory)));
        if (tools != null) {
            mounts.add(Mount.readOnly(tools.toString(), tools.toString()));
        }
        mounts.add(Mount.readWrite("/proc", HOST + "/proc"));
        mounts.add(Mount.readWrite("/sys", HOST + "/sys"));
        if (scratch != null) {
            mounts.add(Mount.readOnly(scratch.toString(), SCRATCH.toString()));
        } else if (Files.isDirectory(SYSTEMD)) {
            mounts.add(Mount.readOnly(SYSTEMD.toString(), SYSTEMD.toString()));
        }
        return mounts;
    }

    /** Removes the helper container. Running another program starts a new one. */
    @Override
    public synchronized void close() {
        container = null;
        for (Container each : runtime.containers()) {
            if (each.pod().equals(identity)) {
                runtime.stopContainer(each.id(), Duration.ZERO);
                runtime.removeContainer(each.id());
            }
        }
        for (var sandbox : runtime.sandboxes()) {
            if (sandbox.pod().equals(identity)) {
                runtime.stopSandbox(sandbox.id());
                runtime.removeSandbox(sandbox.id());
            }
        }
    }
}
