package dev.kaptan.nativeimage;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;

import org.graalvm.nativeimage.RuntimeOptions;

import java.time.Duration;

/** Shrinks the heap of an idle process with this runtime's options, in place of HotSpot's. */
@TargetClass(className = "dev.kaptan.service.IdleCollection")
final class SerialIdleCollection {

    private SerialIdleCollection() {}

    /** A busy process keeps its free memory, because mapping it again costs CPU time. */
    @Substitute
    static void run(Duration concurrentTime) {
        RuntimeOptions.set("MaxHeapFree", 1L << 20);
        System.gc();
        RuntimeOptions.set("MaxHeapFree", 0L);
    }
}
