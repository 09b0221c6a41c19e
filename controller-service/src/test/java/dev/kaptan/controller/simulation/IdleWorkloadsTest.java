package dev.kaptan.controller.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.cronjob.CronJobController;
import dev.kaptan.controller.job.JobController;
import dev.kaptan.controller.ttlafterfinished.TtlAfterFinishedController;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

@Tag("nightly")
class IdleWorkloadsTest {
    private static final int CRON_JOBS = 1000;
    private static final long QUIET_MILLIS = 200;

    @Test
    void aThousandIdleCronJobsMakeNoApiRequests() throws IOException, InterruptedException {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T12:00:00Z"),
                        CronJobController::new,
                        JobController::new,
                        TtlAfterFinishedController::new)) {
            int timers = cluster.clock.pendingTasks();
            for (int i = 0; i < CRON_JOBS; i++) {
                cluster.apply(
                        """
                        apiVersion: batch/v1
                        kind: CronJob
                        metadata: {name: c%d}
                        spec:
                          schedule: "0 3 * * *"
                          timeZone: UTC
                          jobTemplate:
                            spec:
                              template:
                                spec:
                                  restartPolicy: Never
                                  containers: [{name: c, image: busybox}]
                        """
                                .formatted(i));
            }
            cluster.eventually(
                    "every CronJob waits in the timer",
                    cluster.clock::pendingTasks,
                    waiting -> waiting >= timers + CRON_JOBS);
            long before = cluster.requests();
            long least = Long.MAX_VALUE;
            // The JIT may still be compiling the startup code.
            for (int i = 0; i < 10 && least >= QUIET_MILLIS; i++) {
                var cpu = cpu();
                Thread.sleep(2000);
                least = Math.min(least, cpu().minus(cpu).toMillis());
            }
            assertThat(cluster.requests()).isEqualTo(before);
            assertThat(least).as("ms of CPU in two seconds").isLessThan(QUIET_MILLIS);
        }
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
