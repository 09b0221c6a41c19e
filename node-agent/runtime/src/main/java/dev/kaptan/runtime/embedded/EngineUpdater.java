package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.Program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds and installs newer versions of the packages that Kaptan fetched: the embedded engine and
 * the {@link NetworkToolsFetcher}. Programs that are installed on the host are left to its package
 * manager.
 */
public final class EngineUpdater {

    private static final Path HOST_LISTS = Path.of("/var/lib/apt/lists");

    /**
     * How long to wait for a running cluster to restart containerd before the updater starts it.
     */
    private static final Duration SUPERVISOR_GRACE = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(100);

    private final Path directory;
    private final PackageDirectory engine;
    private final NetworkToolsFetcher tools;
    private final List<String> aptSettings;

    /**
     * Creates the updater.
     *
     * @param directory a cluster's engine directory, which need not exist
     */
    public EngineUpdater(Path directory) {
        this(
                directory,
                new NetworkToolsFetcher(NetworkToolsFetcher.directory(directory)),
                List.of());
    }

    EngineUpdater(Path directory, NetworkToolsFetcher tools, List<String> aptSettings) {
        this.directory = directory;
        this.engine = new PackageDirectory(directory.resolve(EngineDirectoryLayout.PROGRAMS));
        this.tools = tools;
        this.aptSettings = aptSettings;
    }

    private List<PackageDirectory> fetched() throws IOException {
        var fetched = new ArrayList<PackageDirectory>();
        for (var each : List.of(engine, tools.packages())) {
            if (!each.versions().isEmpty()) {
                fetched.add(each);
            }
        }
        return fetched;
    }

    /** Whether Kaptan has fetched any package for this cluster. */
    public boolean hasPackages() throws IOException {
        return !fetched().isEmpty();
    }

    /**
     * Returns the updates found by the last check, each as {@code NAME VERSION}. Runs no programs.
     */
    public List<String> available() throws IOException {
        var newer = new TreeMap<String, String>();
        for (var each : fetched()) {
            newer.putAll(each.newer());
        }
        return describe(newer);
    }

    private static List<String> describe(Map<String, String> versions) {
        return versions.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .toList();
    }

    /** Whether the host's package lists have changed since the last check. */
    public boolean isCheckDue() throws IOException {
        for (var each : Files.isDirectory(HOST_LISTS) ? fetched() : List.<PackageDirectory>of()) {
            if (each.lastChecked().isBefore(Files.getLastModifiedTime(HOST_LISTS).toInstant())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Compares the fetched packages with the host's package lists, without using the network.
     *
     * @return false if the lists do not contain the packages
     */
    public boolean check() throws IOException {
        boolean known = true;
        for (var each : fetched()) {
            known &= check(each, new AptPackageFetcher(each.downloads(), step -> {}, aptSettings));
        }
        return known;
    }

    private static boolean check(PackageDirectory packages, AptPackageFetcher apt)
            throws IOException {
        var versions = packages.versions();
        var candidates = apt.candidates(versions.keySet());
        var newer = new TreeMap<>(packages.newer());
        candidates.forEach((name, candidate) -> {
            if (AptPackageFetcher.isOlder(versions.getOrDefault(name, candidate), candidate)) {
                newer.put(name, candidate);
            }
        });
        packages.recordNewer(newer);
        return !candidates.isEmpty();
    }

    /**
     * Installs newer packages and restarts containerd. Containers keep running: they are children
     * of their shims. If the new containerd does not start, the previous programs are restored.
     *
     * @param progress receives a message for each slow step
     * @return what was updated, each as {@code NAME VERSION}
     * @throws ContainerRuntimeException with one line that says what failed
     */
    public List<String> update(Consumer<String> progress) throws IOException, InterruptedException {
        var work = directory.resolve(EngineDirectoryLayout.UPDATE);
        try (var lock = DirectoryLock.acquire(work)) {
            var apt = new AptPackageFetcher(work, progress, aptSettings);
            var refresh = apt.refreshLists();
            for (var each : fetched()) {
                check(each, apt);
            }
            var newer = available();
            // A failed refresh is an error only if no updates were found, because one broken apt
            // source fails the whole refresh.
            if (!refresh.succeeded() && newer.isEmpty()) {
                throw EngineSetupErrors.unavailable(
                        "the package lists cannot be fetched: " + refresh.reason());
            }
            updateTools(apt);
            updateEngine(apt, progress);
            return newer;
        } finally {
            FileTrees.delete(work.resolve("archives"));
            FileTrees.delete(work.resolve("lists"));
        }
    }

    private void updateTools(AptPackageFetcher apt) throws IOException, InterruptedException {
        if (!tools.packages().newer().isEmpty()) {
            try (var lock = DirectoryLock.acquire(NetworkToolsFetcher.directory(directory))) {
                tools.install(apt);
            }
        }
    }

    private void updateEngine(AptPackageFetcher apt, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (engine.newer().isEmpty()) {
            return;
        }
        try {
            boolean withIptables = Files.exists(engine.path().resolve("bin/iptables"));
            apt.unpackEngine(withIptables, engine.stage(), engine.path());
            requireRunnable(programs(engine.staging()));
            try (var lock = DirectoryLock.acquire(directory)) {
                engine.swap();
            }
            restart(progress);
            engine.cleanUp();
        } finally {
            FileTrees.delete(engine.staging());
        }
    }

    private static EngineBinaries programs(Path below) {
        return EngineBinaries.below(below)
                .orElseThrow(() ->
                        EngineSetupErrors.unavailable(
                                "the new packages lack a program of the engine; nothing was"
                                        + " changed"));
    }

    private static void requireRunnable(EngineBinaries engineBinaries) {
        Stream.of(engineBinaries.containerd(), engineBinaries.runc())
                .map(program -> Program.of(program.toString(), "--version").run())
                .filter(run -> !run.succeeded())
                .findFirst()
                .ifPresent(run -> {
                    throw EngineSetupErrors.unavailable(
                            "the new engine does not run on this host, so the current one stays: "
                                    + run.reason());
                });
    }

    /**
     * Restarts containerd if it is running. After stopping it, waits for a running cluster to start
     * it again, so that it stays in the cluster's cgroup.
     */
    private void restart(Consumer<String> progress) throws IOException, InterruptedException {
        var process = new ContainerdProcess(new EngineDirectoryLayout(directory));
        var running = process.find();
        if (running.isEmpty()) {
            return;
        }
        progress.accept("restarting containerd; containers keep running");
        var environment = ContainerdProcess.environment(running.get());
        process.stop();
        Deadline.in(SUPERVISOR_GRACE).await(POLL, process::isListening);
        try (var lock = DirectoryLock.acquire(directory)) {
            if (!process.isListening()) {
                startOrRollBack(process, environment);
            }
        }
    }

    private void startOrRollBack(ContainerdProcess process, Map<String, String> environment)
            throws IOException, InterruptedException {
        try {
            process.start(programs(engine.path()), environment);
        } catch (ContainerRuntimeException failure) {
            engine.rollBack();
            process.start(programs(engine.path()), environment);
            throw EngineSetupErrors.unavailable(
                    "the previous engine was restored: " + failure.getMessage());
        }
    }
}
