package dev.kaptan.service.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import javax.management.JMException;
import javax.management.ObjectName;

class CarrierStarvationGuardTest {

    private volatile boolean done;

    @Test
    void runsAVirtualThreadWhileAllCarriersAreOccupied() throws Exception {
        int carriers = parallelism();
        var occupied = new CountDownLatch(carriers);
        try {
            for (int i = 0; i < carriers; i++) {
                Thread.startVirtualThread(() -> occupyCarrier(occupied));
            }
            assertThat(occupied.await(1, TimeUnit.MINUTES)).isTrue();
            var starved = Thread.startVirtualThread(() -> {});
            assertThat(starved.join(Duration.ofMillis(100))).isFalse();

            CarrierStarvationGuard.check(Duration.ofMillis(300));

            assertThat(starved.join(Duration.ofMinutes(1))).isTrue();
            assertThat(parallelism()).isEqualTo(carriers);
        } finally {
            done = true;
        }
    }

    private void occupyCarrier(CountDownLatch occupied) {
        occupied.countDown();
        while (!done) {
            Thread.onSpinWait();
        }
    }

    private static int parallelism() throws JMException {
        var name = new ObjectName("jdk.management:type=VirtualThreadScheduler");
        return (int) ManagementFactory.getPlatformMBeanServer().getAttribute(name, "Parallelism");
    }
}
