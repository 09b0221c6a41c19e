package dev.kaptan.standalone.supervisor.install;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.Program;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.DoctorReportPrinter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The JVM's cache of loaded and linked classes (JEP 483, JEP 514), which halves a cluster's startup
 * time. All clusters of one installation share it, and they work without it.
 */
public record AotCache(Installation installation) {

    /**
     * The compiler options of a training run. Stopping at tier 2 halves the compilation work at
     * startup, and hot code still reaches C2 later. AES-GCM is excluded because it is too slow
     * without C2. Every start compiles all methods that the training compiled, so higher thresholds
     * leave out those that run only a few hundred times.
     */
    public static final List<String> TRAINING_COMPILER_OPTIONS =
            List.of(
                    "-XX:TieredStopAtLevel=2",
                    "-XX:CompileThresholdScaling=5",
                    "-XX:CompileCommand=exclude,com.sun.crypto.provider.GaloisCounterMode*::*");

    private static final long TRAINING_HEAP_BYTES = 512L << 20;

    private static final int BUFFER_BYTES = 1 << 18;

    private Path file() {
        return StartupCache.CLUSTER.file(installation);
    }

    private Path checksumFile() {
        return installation.cacheDirectory().resolve("kaptan.aot.crc");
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

    /**
     * Returns whether the cache belongs to this build and is intact. Deletes a damaged one, which
     * could crash the JVM, so that it is created again.
     */
    boolean validate() throws IOException {
        if (!StartupCache.CLUSTER.isCurrent(installation)) {
            return false;
        }
        try {
            if (checksum(file()).equals(Files.readString(checksumFile()))) {
                return true;
            }
        } catch (IOException unreadable) {
            // The same as damaged.
        }
        var unused = file().toFile().delete(); // fails in a read-only directory
        return false;
    }

    void recordChecksum(Path cache) throws IOException {
        DurableFiles.write(checksumFile(), checksum(cache));
    }

    /** The JVM's own check would make the whole file resident in the cluster's process. */
    private String checksum(Path cache) throws IOException {
        var checksum = new CRC32C();
        checksum.update(Files.readAllBytes(classPathFile()));
        var buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (var channel = FileChannel.open(cache)) {
            while (channel.read(buffer.clear()) >= 0) {
                checksum.update(buffer.flip());
            }
        }
        return Long.toHexString(checksum.getValue());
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
        if (!validate()) {
            diagnosis.note(
                    "clusters start more slowly, without the AOT cache: "
                            + (StartupCache.CLUSTER.hasFailedRecently(installation)
                                    ? "its creation failed, see "
                                            + StartupCache.CLUSTER.log(installation)
                                    : "a start creates it in the background, unless CI or"
                                            + " KAPTAN_NO_AOT is set"));
            return;
        }
        var command = new ArrayList<>(installation.commandLines().cluster(List.of()));
        command.addAll(1, HeapOptions.of(TRAINING_HEAP_BYTES, 0));
        command.removeLast();
        command.addAll(List.of("-XX:AOTMode=on", "-Xlog:aot=warning::none", "-version"));
        var jvm = Program.of(command).await();
        if (jvm.succeeded()) {
            diagnosis.ok("clusters start with the AOT cache " + file());
        } else {
            diagnosis.note(
                    "the JVM refuses the AOT cache (%s): delete %s, and a start creates a new one"
                            .formatted(
                                    jvm.lines().stream().findFirst().orElse("").strip(), file()));
        }
    }

    /** Saves the class path, and returns the training run's command line up to its main class. */
    List<String> prepareTraining(String output) throws IOException {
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
                                trainingOptions(output),
                                classPathArgument(),
                                CommandLineBuilder.MAIN_CLASS));
        command.addAll(1, HeapOptions.of(TRAINING_HEAP_BYTES, 0));
        return command;
    }

    private static List<String> trainingOptions(String output) {
        var options = new ArrayList<>(TRAINING_COMPILER_OPTIONS);
        options.addAll(List.of("-XX:AOTCacheOutput=" + output, "-Xlog:aot=off", "-Xlog:cds=off"));
        return options;
    }
}
