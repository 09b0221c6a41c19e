package dev.kaptan.service.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

class BlockingIoThreadsTest {

    @ParameterizedTest
    @CsvSource({"21.0.9, false", "23.0.2, false", "24, true", "25.0.3, true"})
    void areVirtualOnJavaVersionsWithoutPinning(String java, boolean virtual) {
        assertThat(BlockingIoThreads.usesVirtualThreads(Runtime.Version.parse(java)))
                .isEqualTo(virtual);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void areDaemonThreads(boolean virtual) {
        var thread = BlockingIoThreads.builder(virtual).name("one").unstarted(() -> {});
        assertThat(thread.isDaemon()).isTrue();
        assertThat(thread.isVirtual()).isEqualTo(virtual);
    }

    @Test
    void anIdleExecutorHasNoThreadAndKeepsItsClassLoader() throws Exception {
        var own = Thread.currentThread().getContextClassLoader();
        try (var executor = BlockingIoThreads.onDemand("idle", 2)) {
            var first = executor.submit(Thread::currentThread).get();
            assertThat(first.join(Duration.ofSeconds(30))).isTrue();

            Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
            assertThat(executor.submit(() -> Thread.currentThread().getContextClassLoader()).get())
                    .isSameAs(own);
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    @Test
    void eachTaskHasAThread() throws Exception {
        try (var threads = BlockingIoThreads.perTask("task")) {
            assertThat(threads.submit(() -> Thread.currentThread().getName()).get())
                    .isEqualTo("task-0");
            assertThat(threads.submit(() -> Thread.currentThread().getName()).get())
                    .isEqualTo("task-1");
        }
    }
}
