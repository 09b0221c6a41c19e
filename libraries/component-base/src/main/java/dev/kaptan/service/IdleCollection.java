package dev.kaptan.service;

import com.sun.management.HotSpotDiagnosticMXBean;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Collects the whole heap of an idle process, and shrinks it as far as the JVM's options allow. */
final class IdleCollection {

    /** The most that G1 compacts in one pause of less than half a second. */
    private static final long MAX_COMPACTED_BYTES = 128L << 20;

    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String PERIOD_MILLIS = "G1PeriodicGCInterval";

    private IdleCollection() {}

    /** Collects the heap. A large one gets concurrent cycles for the given time instead. */
    static void run(Duration concurrentTime) throws InterruptedException {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        var maxFree = jvm.getVMOption(MAX_FREE).getValue();
        jvm.setVMOption(MAX_FREE, jvm.getVMOption("MinHeapFreeRatio").getValue());
        try {
            boolean g1 = Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue());
            if (g1 && isLarge()) {
                collectConcurrently(jvm, concurrentTime);
            }
            if (!g1 || !isLarge()) {
                System.gc();
            }
        } finally {
            jvm.setVMOption(MAX_FREE, maxFree);
        }
    }

    private static boolean isLarge() {
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
                > MAX_COMPACTED_BYTES;
    }

    /** Turns on G1's periodic cycles (JEP 346) for a while. Left on, they would cost idle CPU. */
    private static void collectConcurrently(HotSpotDiagnosticMXBean jvm, Duration time)
            throws InterruptedException {
        var period = jvm.getVMOption(PERIOD_MILLIS).getValue();
        jvm.setVMOption(PERIOD_MILLIS, "1000");
        try {
            Thread.sleep(time);
        } finally {
            jvm.setVMOption(PERIOD_MILLIS, period);
        }
    }
}
