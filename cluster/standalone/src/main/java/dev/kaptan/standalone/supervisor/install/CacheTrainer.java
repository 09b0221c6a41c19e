package dev.kaptan.standalone.supervisor.install;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.platform.Platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Creates an installation's {@link StartupCache}s, each from a run of {@code kaptan train}. */
public record CacheTrainer(Installation installation) {

    private static final String DISABLED = "KAPTAN_NO_AOT";

    /** The exit codes of a JVM after SIGINT, SIGKILL and SIGTERM. */
    private static final Set<Integer> INTERRUPTED = Set.of(130, 137, 143);

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    /** The file that a training run writes, in its working directory. */
    private static final String OUTPUT = "cache";

    /**
     * Runs the process that {@link #startInBackground} starts.
     *
     * @param args the argument by which {@link #stopBackground} finds it, then names of caches
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Platform.current().detach();
        Platform.current().lowerPriority();
        var trainer = new CacheTrainer(Installation.current());
        try (var lock = trainer.openLock()) {
            if (lock.tryLock() != null) {
                for (var cache :
                        trainer.due(Stream.of(args).skip(1).map(StartupCache::valueOf).toList())) {
                    trainer.train(cache, trainer.backgroundDirectory());
                }
            }
        }
    }

    /**
     * Starts a process at the lowest priority that creates those caches that are missing, and
     * returns at once. It does nothing on a CI host, which would discard them, and with {@code
     * KAPTAN_NO_AOT}. A failure only costs speed, so it is not reported.
     */
    public void startInBackground(List<StartupCache> caches) {
        var ci = System.getenv().getOrDefault("CI", "").toLowerCase(Locale.ROOT);
        try {
            if (!isEnabled() || !Set.of("", "0", "false").contains(ci) || due(caches).isEmpty()) {
                return;
            }
            var commandLines = new JvmCommandLineBuilder(installation);
            var command = new ArrayList<>(commandLines.helper(CacheTrainer.class.getName()));
            command.addAll(1, commandLines.installationProperties());
            command.add(directoryArgument(backgroundDirectory()));
            caches.forEach(cache -> command.add(cache.name()));
            new ProcessBuilder(command)
                    .directory(Files.createDirectories(installation.cacheDirectory()).toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException unwritable) {
            // kaptan doctor says that the cache is missing, and kaptan create-cache says why.
        }
    }

    /** Kills the processes of a training in the background, if any, and deletes its files. */
    public void stopBackground() throws InterruptedException {
        try {
            discard(backgroundDirectory());
        } catch (IOException e) {
            // The next training deletes them.
        }
    }

    /**
     * Creates those caches that are missing, at the caller's priority. Concurrent callers wait for
     * the first one.
     *
     * @throws IOException if a cache cannot be written, or its training run fails
     */
    public void create(List<StartupCache> caches) throws IOException, InterruptedException {
        if (!isEnabled()) {
            return;
        }
        stopBackground();
        try (var lock = openLock()) {
            lock.lock();
            new AotCache(installation).validate();
            for (var cache : caches) {
                if (!cache.isCurrent(installation)
                        && !train(cache, installation.cacheDirectory().resolve("training"))) {
                    throw new IOException(
                            "the cache was not created: see " + cache.log(installation));
                }
            }
        }
    }

    private boolean isEnabled() {
        return installation.executable() == null
                && System.getenv().getOrDefault(DISABLED, "").isEmpty();
    }

    private List<StartupCache> due(List<StartupCache> caches) throws IOException {
        var due = new ArrayList<StartupCache>();
        for (var cache : caches) {
            if (!cache.isCurrent(installation) && !cache.hasFailedRecently(installation)) {
                due.add(cache);
            }
        }
        return due;
    }

    private FileChannel openLock() throws IOException {
        return FileChannel.open(
                Files.createDirectories(installation.cacheDirectory()).resolve("training.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
    }

    private Path backgroundDirectory() {
        return installation.cacheDirectory().resolve("background-training");
    }

    private static String directoryArgument(Path directory) {
        return "--training-dir=" + directory;
    }

    /** Returns whether the cache was created. It appears only once it is complete. */
    private boolean train(StartupCache cache, Path directory)
            throws IOException, InterruptedException {
        discard(directory);
        Files.deleteIfExists(cache.file(installation));
        // The cache gets this time, so that a build during its training makes it outdated.
        var start = Files.getLastModifiedTime(Files.createDirectory(directory));
        try {
            Files.deleteIfExists(cache.log(installation));
            int code =
                    cache == StartupCache.CLUSTER
                            ? trainCluster(directory)
                            : trainArchive(cache, directory);
            var output = directory.resolve(OUTPUT);
            if (code != 0 || !Files.exists(output)) {
                if (!INTERRUPTED.contains(code)) {
                    DurableFiles.write(cache.failureMarker(installation), "");
                    Files.setLastModifiedTime(cache.failureMarker(installation), start);
                }
                return false;
            }
            if (cache == StartupCache.CLUSTER) {
                new AotCache(installation).recordChecksum(output);
            }
            DurableFiles.publish(
                    Files.setLastModifiedTime(output, start), cache.file(installation));
            Files.deleteIfExists(cache.failureMarker(installation));
            return true;
        } finally {
            discard(directory);
        }
    }

    private int trainCluster(Path directory) throws IOException, InterruptedException {
        var jvm = new ProcessBuilder(new ArrayList<>(Platform.current().networkIsolation()));
        jvm.command().addAll(new AotCache(installation).prepareTraining(OUTPUT));
        return run(jvm, StartupCache.CLUSTER, directory);
    }

    /**
     * One JVM lists the classes of the workload, and a second one archives them. The JVM has
     * crashed when a single one did both.
     */
    private int trainArchive(StartupCache cache, Path directory)
            throws IOException, InterruptedException {
        int code = run(startScript("-XX:DumpLoadedClassList=classes"), cache, directory);
        return code != 0
                ? code
                : run(
                        startScript(
                                "-Xshare:dump -XX:SharedClassListFile=classes"
                                        + " -XX:SharedArchiveFile="
                                        + OUTPUT),
                        cache,
                        directory);
    }

    /** An archive is valid only with the class path and the options of the start script. */
    private ProcessBuilder startScript(String jvmOptions) {
        var jvm = new ProcessBuilder(new ArrayList<>(installation.launcher()));
        jvm.environment().put("JDK_JAVA_OPTIONS", jvmOptions);
        return jvm;
    }

    /** Runs {@code kaptan train}, and returns its exit code. */
    private int run(ProcessBuilder jvm, StartupCache cache, Path directory)
            throws IOException, InterruptedException {
        jvm.command().addAll(List.of("train", directoryArgument(directory), cache.name()));
        jvm.environment().put(DISABLED, "yes");
        var process =
                jvm.directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(cache.log(installation).toFile()))
                        .start();
        return process.waitFor(TIMEOUT) ? process.exitValue() : 1;
    }

    /** Kills all other processes that train in a directory, also orphaned ones, and deletes it. */
    private static void discard(Path directory) throws IOException, InterruptedException {
        var argument = " " + directoryArgument(directory) + " ";
        var killed = new ArrayList<ProcessHandle>();
        var deadline = Deadline.in(KILL_TIMEOUT);
        do {
            killed.removeIf(process -> process.info().commandLine().isEmpty()); // also zombies
            ProcessHandle.allProcesses()
                    .filter(process -> process.info().commandLine().orElse("").contains(argument))
                    .filter(process -> !process.equals(ProcessHandle.current()))
                    .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                    .forEach(killed::add);
            killed.removeIf(process -> !process.destroyForcibly());
        } while (!killed.isEmpty() && deadline.pause(POLL_INTERVAL));
        FileTrees.delete(directory);
    }
}
