package dev.kaptan.controller.cronjob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.job.JobController;
import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

class CronJobScenariosTest {
    private SimulatedCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void start(String now) throws IOException, InterruptedException {
        cluster =
                new SimulatedCluster(
                        Instant.parse(now), JobController::new, CronJobController::new);
    }

    private static String cronJob(String schedule, String policy) {
        return """
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: nightly}
        spec:
          schedule: "%s"
          timeZone: Europe/Berlin
          concurrencyPolicy: %s
          successfulJobsHistoryLimit: 1
          jobTemplate:
            spec:
              template:
                spec:
                  restartPolicy: Never
                  containers: [{name: c, image: busybox}]
        """
                .formatted(schedule, policy);
    }

    private CronJob read() {
        return cluster.client
                .batch()
                .v1()
                .cronjobs()
                .inNamespace("default")
                .withName("nightly")
                .get();
    }

    private List<Job> jobs() {
        return cluster.client.batch().v1().jobs().inNamespace("default").list().getItems();
    }

    private void awaitRun(String time) {
        cluster.eventually(
                "the run of " + time,
                this::read,
                cronJob -> time.equals(cronJob.getStatus().getLastScheduleTime()));
    }

    private void awaitNextInTimer(int before) {
        cluster.eventually(
                "the next run is in the timer",
                () -> cluster.clock.pendingTasks(),
                n -> n > before);
    }

    @Test
    void theRepeatedHourRunsTwiceWhenDaylightSavingEnds() throws IOException, InterruptedException {
        start("2026-10-24T23:59:00Z");
        int before = cluster.clock.pendingTasks();
        cluster.apply(cronJob("30 2 * * *", "Allow"));
        awaitNextInTimer(before);
        cluster.clock.advance(Duration.ofMinutes(31));
        awaitRun("2026-10-25T00:30:00Z");
        cluster.eventually("one Job", this::jobs, jobs -> jobs.size() == 1);
        assertThat(jobs().getFirst().getMetadata().getName())
                .isEqualTo(
                        "nightly-" + Instant.parse("2026-10-25T00:30:00Z").getEpochSecond() / 60);
        assertThat(jobs().getFirst().getMetadata().getAnnotations())
                .containsEntry(
                        "batch.kubernetes.io/cronjob-scheduled-timestamp",
                        "2026-10-25T02:30:00+02:00");
        cluster.clock.advance(Duration.ofHours(1));
        awaitRun("2026-10-25T01:30:00Z");
        cluster.eventually("two Jobs", this::jobs, jobs -> jobs.size() == 2);
        assertThat(read().getStatus().getActive()).hasSize(2);
    }

    @Test
    void forbidWaitsForTheRunningJobAndHistoryKeepsOne() throws IOException, InterruptedException {
        start("2026-01-01T00:00:30Z");
        int before = cluster.clock.pendingTasks();
        cluster.apply(cronJob("* * * * *", "Forbid"));
        awaitNextInTimer(before);
        cluster.clock.advance(Duration.ofSeconds(30));
        awaitRun("2026-01-01T00:01:00Z");
        var first = cluster.awaitActive(1).getFirst();
        cluster.clock.advance(Duration.ofMinutes(2));
        cluster.eventually(
                "the skipped run is told of",
                () -> cluster.client.v1().events().inNamespace("default").list().getItems(),
                events ->
                        events.stream()
                                .anyMatch(each -> each.getReason().equals("JobAlreadyActive")));
        assertThat(jobs()).hasSize(1);

        cluster.exit(first, 0);
        awaitRun("2026-01-01T00:03:00Z");
        cluster.exit(cluster.awaitActive(1).getFirst(), 0);
        cluster.eventually(
                "only the last Job is kept",
                this::jobs,
                jobs ->
                        jobs.size() == 1
                                && !jobs.getFirst()
                                        .getMetadata()
                                        .getName()
                                        .equals(first.getMetadata().getLabels().get("job-name")));
    }

    @Test
    void aClockThatJumpsAnHourStartsTheLastMissedRunAndNoneTwice()
            throws IOException, InterruptedException {
        start("2026-01-01T00:00:30Z");
        int before = cluster.clock.pendingTasks();
        cluster.apply(cronJob("*/10 * * * *", "Allow"));
        awaitNextInTimer(before);
        cluster.setClockAhead(Duration.ofHours(1));
        cluster.clock.advance(Duration.ofMinutes(1));
        awaitRun("2026-01-01T01:00:00Z");
        assertThat(jobs()).hasSize(1);

        cluster.setClockAhead(Duration.ZERO);
        for (int step = 0; step < 6; step++) {
            cluster.clock.advance(Duration.ofMinutes(10));
        }
        assertThat(jobs()).hasSize(1);
        cluster.eventually(
                "a run after the one that was made",
                () -> {
                    cluster.clock.advance(Duration.ofMinutes(1));
                    return read().getStatus().getLastScheduleTime();
                },
                time -> time.compareTo("2026-01-01T01:00:00Z") > 0);
    }
}
