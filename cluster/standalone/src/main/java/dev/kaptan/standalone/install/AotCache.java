package dev.kaptan.standalone.install;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.DoctorReportPrinter;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The JVM's cache of loaded and linked classes (JEP 483, JEP 514), which halves a cluster's startup
 * time. All clusters of one installation share it, and they work without it.
 */
public record AotCache(Installation installation) {

    /** The exit codes of a JVM after SIGINT and SIGTERM. */
    private static final Set<Integer> INTERRUPTED = Set.of(130, 143);

    private static final long TRAINING_HEAP_BYTES = 512L << 20;

    private static final Duration TRAINING_TIMEOUT = Duration.ofMinutes(10);

    private Path file() {
        return installation.cacheDirectory().resolve("kaptan.aot");
    }

    /**
     * Returns the file that records a failure to create the cache, so that later starts do not
     * retry.
     */
    private Path failureMarker() {
        return installation.cacheDirectory().resolve("no-aot");
    }

    /**
     * Returns the argument file with the class path of the training run. A wildcard lists the jars
     * in the order of each host's file system, and the JVM refuses the cache if the order differs.
     */
    private Path classPathFile() {
        return installation.cacheDirectory().resolve("aot.classpath");
    }

    /** Returns the value of {@code -cp} that {@link #jvmOptions} require. */
    String classPathArgument() {
        return "@" + classPathFile();
    }

    /** Returns whether the cache exists and belongs to this build. */
    boolean isCurrent() throws IOException {
        return Files.exists(classPathFile()) && isCurrent(file());
    }

    /** Returns the JVM options that load the cache. */
    List<String> jvmOptions() {
        return List.of(
                "-XX:AOTCache=" + file(),
                // Relocation would copy a third of the cache into private memory (ADR 70).
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                // An image or a home directory moves between hosts; machine code cannot.
                "-XX:-AOTAdapterCaching",
                "-Xlog:aot=off",
                "-Xlog:cds=off");
    }

    /**
     * Reports whether clusters start with the cache. It starts a JVM to find out, because the JVM
     * of a cluster silently continues without a cache that it refuses.
     */
    public void check(DoctorReportPrinter diagnosis) throws IOException, InterruptedException {
        if (installation.executable() != null) {
            return;
        }
        if (!isCurrent()) {
            diagnosis.note(
                    "clusters start more slowly, without the AOT cache: "
                            + (isCurrent(failureMarker())
                                    ? "its creation failed, see " + log()
                                    : "a start creates it, unless KAPTAN_NO_AOT is set"));
            return;
        }
        var command = new ArrayList<>(installation.commandLines().cluster(List.of()));
        command.addAll(1, HeapOptions.of(TRAINING_HEAP_BYTES));
        command.removeLast();
        command.addAll(List.of("-XX:AOTMode=on", "-Xlog:aot=warning::none", "-version"));
        var jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (jvm.waitFor() == 0) {
            diagnosis.ok("clusters start with the AOT cache " + file());
        } else {
            diagnosis.note(
                    "the JVM refuses the AOT cache (%s): delete %s, and a start creates a new one"
                            .formatted(output.lines().findFirst().orElse("").strip(), file()));
        }
    }

    private Path log() {
        return installation.cacheDirectory().resolve("train.log");
    }

    /**
     * Returns whether the cache must still be created; false for the native executable, after a
     * failed attempt or with {@code KAPTAN_NO_AOT}.
     */
    public boolean isMissing() throws IOException {
        return installation.executable() == null
                && System.getenv().getOrDefault("KAPTAN_NO_AOT", "").isEmpty()
                && !isCurrent()
                && !isCurrent(failureMarker());
    }

    /**
     * Returns whether the file is newer than the JVM and the jars. Also checks the jar directory,
     * because unpacking an archive preserves the jars' timestamps.
     */
    private boolean isCurrent(Path file) throws IOException {
        long written = file.toFile().lastModified();
        return written > 0
                && Stream.concat(
                                Stream.of(
                                        installation.lib(), installation.commandLines().program()),
                                DataDirectoryLayout.children(installation.lib()).stream()
                                        .map(installation.lib()::resolve))
                        .allMatch(input -> input.toFile().lastModified() <= written);
    }

    /**
     * Creates the cache if it is missing. Concurrent callers wait for the first one. A failure is
     * only reported to {@code progress}.
     */
    public void create(Consumer<String> progress) throws InterruptedException {
        try {
            if (isMissing()) {
                trainOnce(progress);
            }
        } catch (IOException e) {
            progress.accept("  The cache was not created (" + e + "): starts are slower");
        }
    }

    private void trainOnce(Consumer<String> progress) throws IOException, InterruptedException {
        var directory = Files.createDirectories(installation.cacheDirectory());
        try (var lock =
                FileChannel.open(
                        directory.resolve("aot.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                progress.accept("Waiting for another start of this build");
                lock.lock();
            }
            if (isMissing()) {
                progress.accept("Preparing a fast start (once per build)");
                train(directory, progress);
            }
        }
    }

    /**
     * Runs a temporary cluster to write the cache, and moves the file into place once it is
     * complete.
     */
    private void train(Path directory, Consumer<String> progress)
            throws IOException, InterruptedException {
        var partial = directory.resolve("kaptan.new.aot");
        Files.deleteIfExists(partial);
        var commandLines = new JvmCommandLineBuilder(installation);
        var jars =
                DataDirectoryLayout.children(installation.lib()).stream()
                        .filter(name -> name.endsWith(".jar"))
                        .sorted();
        DurableFiles.write(
                classPathFile(),
                '"' + commandLines.classPath(jars).replaceAll("[\\\\\"]", "\\\\$0") + '"');
        var command =
                new ArrayList<>(
                        commandLines.command(
                                trainingOptions(partial),
                                classPathArgument(),
                                CommandLineBuilder.MAIN_CLASS));
        command.addAll(1, HeapOptions.of(TRAINING_HEAP_BYTES));
        command.add("train");
        var training =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log().toFile())
                        .start();
        if (!training.waitFor(TRAINING_TIMEOUT)) {
            training.descendants().forEach(ProcessHandle::destroyForcibly);
            training.destroyForcibly();
        }
        int code = training.waitFor();
        if (code == 0 && Files.exists(partial)) {
            DurableFiles.publish(partial, file());
            return;
        }
        Files.deleteIfExists(partial);
        if (!INTERRUPTED.contains(code)) {
            DurableFiles.write(failureMarker(), "");
            progress.accept(
                    "  The cache was not created (see "
                            + log()
                            + "): starts are slower until the next build");
        }
    }

    /**
     * Returns the JVM options for the training run. Stopping at tier 2 halves the compilation work
     * at startup, and hot code still reaches C2 later. AES-GCM is excluded because it is too slow
     * without C2. Every start compiles all methods that the training compiled, so higher thresholds
     * leave out those that run only a few hundred times.
     */
    private static List<String> trainingOptions(Path output) {
        return List.of(
                "-XX:TieredStopAtLevel=2",
                "-XX:CompileThresholdScaling=5",
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=exclude,com.sun.crypto.provider.GaloisCounterMode*::*",
                "-XX:AOTCacheOutput=" + output,
                "-Xlog:aot=off",
                "-Xlog:cds=off");
    }
}
