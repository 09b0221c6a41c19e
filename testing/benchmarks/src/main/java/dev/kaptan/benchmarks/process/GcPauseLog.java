package dev.kaptan.benchmarks.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The garbage collector's log of a running cluster. */
public record GcPauseLog(Path file) {

    /** Makes the native executable log its collections. It cannot be told to later. */
    static final String NATIVE_SWITCH = "KAPTAN_GC_LOG=true";

    private static final Pattern PAUSE = Pattern.compile("(?m) Pause .* ([0-9.]+)ms$");

    /** Returns the log of the cluster's process. On a JVM, it begins now. */
    public static GcPauseLog start(KaptanLauncher cluster)
            throws IOException, InterruptedException {
        var jvm = cluster.process();
        if (!jvm.isJvm()) {
            return new GcPauseLog(cluster.data().resolve("logs/stdout.log"));
        }
        var file = cluster.data().resolve("logs/gc.log");
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        LocalCommandRunner.run(
                jcmd.toString(), Long.toString(jvm.pid()), "VM.log", "output=" + file, "what=gc");
        return new GcPauseLog(file);
    }

    /** Returns the longest pause so far, or 0 if there was none. */
    public double longestMillis() throws IOException {
        return PAUSE.matcher(Files.readString(file))
                .results()
                .mapToDouble(pause -> Double.parseDouble(pause.group(1)))
                .max()
                .orElse(0);
    }
}
