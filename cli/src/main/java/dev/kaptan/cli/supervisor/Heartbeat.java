package dev.kaptan.cli.supervisor;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The cluster's side of the liveness check: updates the modification time of {@code run/heartbeat}
 * after each healthy period, which needs no free disk space. Does nothing in an unsupervised
 * process.
 */
public final class Heartbeat implements AutoCloseable {

    /** The system property through which the supervisor passes the file's path. */
    static final String PROPERTY = "kaptan.heartbeat";

    private static final Logger LOG = LoggerFactory.getLogger(Heartbeat.class);

    /** A process that spends a larger share of its time in garbage collection is thrashing. */
    private static final double MAX_GC_SHARE = 0.9;

    private final LongSupplier gcMillis;
    private final Thread thread;
    private volatile BooleanSupplier probe = () -> true;

    Heartbeat(@Nullable Path file, Duration period, LongSupplier gcMillis) {
        this.gcMillis = gcMillis;
        this.thread =
                Thread.ofPlatform()
                        .name("heartbeat")
                        .daemon()
                        .start(() -> {
                            if (file != null) {
                                run(file, period);
                            }
                        });
    }

    public static Heartbeat start() {
        var file = System.getProperty(PROPERTY);
        return new Heartbeat(
                file == null ? null : Path.of(file),
                Supervisor.Timing.DEFAULT.period(),
                Heartbeat::gcMillis);
    }

    /** Unregisters a probe when closed. */
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    /** Until the result is closed, the process is healthy only while the probe returns true. */
    public Registration registerProbe(BooleanSupplier check) {
        probe = check;
        return () -> probe = () -> true;
    }

    private void run(Path file, Duration period) {
        try {
            touch(file);
            while (true) {
                long begin = System.nanoTime();
                long gcBefore = gcMillis.getAsLong();
                Thread.sleep(period);
                double elapsedMillis = (System.nanoTime() - begin) / 1e6;
                if (gcMillis.getAsLong() - gcBefore > elapsedMillis * MAX_GC_SHARE) {
                    LOG.warn("liveness check failed: the heap is exhausted");
                } else if (!probe.getAsBoolean()) {
                    LOG.warn("liveness check failed: the API server does not respond");
                } else {
                    touch(file);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static void touch(Path file) {
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
            Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        } catch (IOException e) {
            LOG.warn("Failed to write the heartbeat: {}", e.toString());
        }
    }

    private static long gcMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
