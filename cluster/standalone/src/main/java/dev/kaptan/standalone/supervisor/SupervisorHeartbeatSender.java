package dev.kaptan.standalone.supervisor;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Sends periodic heartbeats to the supervisor while the cluster's JVM is healthy. */
public final class SupervisorHeartbeatSender implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SupervisorHeartbeatSender.class);

    /**
     * The process is unhealthy if it spends more than this fraction of its time in garbage
     * collection.
     */
    private static final double MAX_GC_SHARE = 0.9;

    private final LongSupplier gcMillis;
    private final Thread thread;
    private volatile BooleanSupplier probe = () -> true;

    SupervisorHeartbeatSender(Runnable report, Duration period, LongSupplier gcMillis) {
        this.gcMillis = gcMillis;
        this.thread =
                Thread.ofPlatform().name("heartbeat").daemon().start(() -> run(report, period));
    }

    public static SupervisorHeartbeatSender start(Path dataDirectory) {
        var supervisor = new SupervisorClient(new DataDirectoryLayout(dataDirectory));
        return new SupervisorHeartbeatSender(
                supervisor::reportHeartbeat,
                Supervisor.Timing.DEFAULT.period(),
                SupervisorHeartbeatSender::gcMillis);
    }

    /** Unregisters a probe when closed. */
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    /** Registers a health check. Heartbeats are sent only while it returns true. */
    public Registration registerProbe(BooleanSupplier check) {
        probe = check;
        return () -> probe = () -> true;
    }

    private void run(Runnable report, Duration period) {
        try {
            report.run();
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
                    report.run();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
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
