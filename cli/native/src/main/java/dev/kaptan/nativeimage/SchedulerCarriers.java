package dev.kaptan.nativeimage;

import com.oracle.svm.core.annotate.Alias;
import com.oracle.svm.core.annotate.TargetClass;

import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/** Resizes the scheduler of virtual threads, for which a native image has no management bean. */
final class SchedulerCarriers implements CarrierStarvationGuard.Carriers {

    @TargetClass(className = "java.lang.VirtualThread")
    private static final class VirtualThreads {
        @Alias
        static native Executor defaultScheduler();
    }

    @Override
    public int count() {
        return ((ForkJoinPool) VirtualThreads.defaultScheduler()).getParallelism();
    }

    @Override
    public void resize(int count) {
        ((ForkJoinPool) VirtualThreads.defaultScheduler()).setParallelism(count);
    }
}
