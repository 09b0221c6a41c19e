package dev.kaptan.linux;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Replaces what a process inherits from the user's shell with what a system service gets, so that
 * the cluster and its containers behave the same however they were started (ADR 106).
 */
public final class ProcessDefaults {

    private static final Path STATUS = Path.of("/proc/self/status");
    private static final boolean LINUX = "Linux".equals(System.getProperty("os.name"));

    private static final int UMASK = 022;
    private static final long UNLIMITED = -1;
    private static final long MIB = 1 << 20;

    private static final int SIGPIPE = 13;
    private static final int SIG_DFL = 0;
    private static final int SIG_IGN = 1;

    /** The resource limits, by their numbers in Linux. */
    private enum Limit {
        CPU(0, UNLIMITED, UNLIMITED),
        FSIZE(1, UNLIMITED, UNLIMITED),
        DATA(2, UNLIMITED, UNLIMITED),
        STACK(3, 8 * MIB, UNLIMITED),
        CORE(4, 0, UNLIMITED),
        RSS(5, UNLIMITED, UNLIMITED),
        NPROC(6, UNLIMITED, UNLIMITED),
        NOFILE(7, MIB, MIB),
        MEMLOCK(8, 8 * MIB, 8 * MIB),
        AS(9, UNLIMITED, UNLIMITED),
        LOCKS(10, UNLIMITED, UNLIMITED);

        private final int resource;
        private final long soft;
        private final long hard;

        Limit(int resource, long soft, long hard) {
            this.resource = resource;
            this.soft = soft;
            this.hard = hard;
        }

        /** Never lowers the hard limit. Only CAP_SYS_RESOURCE can raise it. */
        void apply() {
            var current = pair();
            if (CFunction.GETRLIMIT.call(resource, current.array()) == 0) {
                long ceiling = current.getLong(Long.BYTES);
                if (Long.compareUnsigned(ceiling, hard) >= 0 || !set(soft, hard)) {
                    set(Long.compareUnsigned(soft, ceiling) < 0 ? soft : ceiling, ceiling);
                }
            }
        }

        private boolean set(long newSoft, long newHard) {
            var limits = pair().putLong(newSoft).putLong(newHard);
            return CFunction.SETRLIMIT.call(resource, limits.array()) == 0;
        }

        private static ByteBuffer pair() {
            return ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.nativeOrder());
        }
    }

    private ProcessDefaults() {}

    /** Sets the umask and the resource limits of this process, and so of its later children. */
    public static void apply() {
        CFunction.UMASK.call(UMASK);
        if (LINUX) {
            List.of(Limit.values()).forEach(Limit::apply);
        }
    }

    /**
     * Starts a process that does not ignore the signals that this one does, for example because of
     * {@code nohup}. The JDK already unblocks all signals in a child.
     */
    public static synchronized Process start(ProcessBuilder daemon) throws IOException {
        var ignored = ignoredSignals();
        ignored.forEach(signal -> CFunction.SIGNAL.call(signal, SIG_DFL));
        try {
            return daemon.start();
        } finally {
            ignored.forEach(signal -> CFunction.SIGNAL.call(signal, SIG_IGN));
        }
    }

    /** Leaves out SIGPIPE, which could end this process meanwhile. containerd resets it itself. */
    private static List<Integer> ignoredSignals() throws IOException {
        var status =
                Files.exists(STATUS)
                        ? Files.readAllLines(STATUS, StandardCharsets.ISO_8859_1)
                        : List.<String>of();
        long mask =
                status.stream()
                        .filter(line -> line.startsWith("SigIgn:"))
                        .mapToLong(line ->
                                Long.parseUnsignedLong(
                                        line.substring("SigIgn:".length()).strip(), 16))
                        .sum();
        return IntStream.rangeClosed(1, Long.SIZE)
                .filter(signal -> signal != SIGPIPE && (mask >>> (signal - 1) & 1) != 0)
                .boxed()
                .toList();
    }

    /**
     * Returns the working directory for a child: that of this process, or the root if the user has
     * deleted it, because a JVM does not start without one.
     */
    public static File workingDirectory() {
        var own = new File(System.getProperty("user.dir"));
        return own.isDirectory() && own.canExecute() ? own : new File("/");
    }
}
