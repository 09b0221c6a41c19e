package dev.kaptan.service.concurrent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.lang.management.ManagementFactory;
import java.lang.management.PlatformManagedObject;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Temporarily adds carrier threads when no virtual thread can run.
 *
 * <p>A virtual thread still pins its carrier in a few cases (JEP 491, "Future Work"), and the JDK
 * does not compensate for that. With one carrier per CPU, a small host can run out of carriers and
 * hang. See docs/adr/0058.
 */
public final class CarrierStarvationGuard {

    private static final Duration PERIOD = Duration.ofSeconds(3);

    /** The default of {@code jdk.virtualThreadScheduler.maxPoolSize}. */
    private static final int MAX_CARRIERS = 256;

    /**
     * Enough new threads to make a submission queue grow. The scheduler's ForkJoinPool starts a
     * worker only when a queue was nearly empty or grows, and not when its parallelism changes.
     */
    private static final int FIRST_BURST = 1024;

    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private CarrierStarvationGuard() {}

    /** The number of threads on which virtual threads run. */
    public interface Carriers {
        int count() throws ReflectiveOperationException;

        void resize(int count) throws ReflectiveOperationException;
    }

    /** Uses an interface that is new in Java 24, while this library also runs on Java 21. */
    private static final class JvmCarriers implements Carriers {
        @Override
        public int count() throws ReflectiveOperationException {
            return (int)
                    type().getMethod("getParallelism")
                            .invoke(ManagementFactory.getPlatformMXBean(type()));
        }

        @Override
        public void resize(int count) throws ReflectiveOperationException {
            type().getMethod("setParallelism", int.class)
                    .invoke(ManagementFactory.getPlatformMXBean(type()), count);
        }

        private static Class<? extends PlatformManagedObject> type() throws ClassNotFoundException {
            return Class.forName("jdk.management.VirtualThreadSchedulerMXBean")
                    .asSubclass(PlatformManagedObject.class);
        }
    }

    /** Starts the JVM's guard unless it is running. Does nothing before Java 24. */
    public static void start() {
        start(new JvmCarriers());
    }

    /** Like {@link #start()}, for a runtime without the JVM's management beans. */
    public static void start(Carriers carriers) {
        if (BlockingIoThreads.usesVirtualThreads(Runtime.version()) && !STARTED.getAndSet(true)) {
            var thread =
                    Thread.ofPlatform()
                            .name("carrier-starvation-guard")
                            .daemon()
                            .inheritInheritableThreadLocals(false)
                            .unstarted(() -> run(carriers));
            thread.setContextClassLoader(null); // the thread outlives a test's class loader
            thread.start();
        }
    }

    private static void run(Carriers carriers) {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                check(PERIOD, carriers);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (ReflectiveOperationException e) {
            log().warn("virtual threads are starved, and this JVM cannot add carrier threads", e);
        }
    }

    static void check(Duration timeout) throws InterruptedException, ReflectiveOperationException {
        check(timeout, new JvmCarriers());
    }

    /**
     * Doubles the carriers until a new virtual thread runs within the timeout, then restores them.
     */
    private static void check(Duration timeout, Carriers scheduler)
            throws InterruptedException, ReflectiveOperationException {
        if (probe(1, timeout)) {
            return;
        }
        int normal = scheduler.count();
        int carriers = normal;
        try {
            for (int burst = FIRST_BURST; carriers < MAX_CARRIERS; burst *= 2) {
                carriers = Math.min(2 * carriers, MAX_CARRIERS);
                scheduler.resize(carriers);
                if (probe(burst, timeout)) {
                    break;
                }
            }
        } finally {
            scheduler.resize(normal);
        }
        // Log last: a starved thread may hold a lock that logging needs.
        log().info(
                        "no virtual thread ran for {} ms: used {} carriers instead of {}",
                        timeout.toMillis(),
                        carriers,
                        normal);
    }

    /** Starts empty virtual threads, and returns whether the last one ran within the timeout. */
    private static boolean probe(int count, Duration timeout) throws InterruptedException {
        var builder = BlockingIoThreads.builder(true);
        for (int i = 1; i < count; i++) {
            builder.start(() -> {});
        }
        return builder.start(() -> {}).join(timeout);
    }

    /** Not a constant: configuring logging takes half the time of a short CLI command. */
    private static Logger log() {
        return LoggerFactory.getLogger(CarrierStarvationGuard.class);
    }
}
