package dev.kaptan.controller.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.controller.ttlafterfinished.TtlAfterFinishedController;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

class JobScenariosTest {
    private SimulatedCluster cluster;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        JobController::new,
                        TtlAfterFinishedController::new);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static String job(String name, String spec) {
        return """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: %s}
        spec:
          %s
          template:
            spec:
              restartPolicy: Never
              containers: [{name: c, image: busybox}]
        """
                .formatted(name, spec);
    }

    private Job read(String name) {
        return cluster.client.batch().v1().jobs().inNamespace("default").withName(name).get();
    }

    private Job awaitConditions(String name, String... types) {
        return cluster.eventually(
                name + " has " + List.of(types),
                () -> read(name),
                job -> types(job).equals(List.of(types)));
    }

    private static List<String> types(Job job) {
        return job.getStatus().getConditions().stream().map(JobCondition::getType).toList();
    }

    @Test
    void aFailedPodIsReplacedAfterBackoffAndTheJobIsDeletedAfterItsTtl() {
        cluster.apply(job("pi", "ttlSecondsAfterFinished: 100"));
        cluster.exit(cluster.awaitActive(1).getFirst(), 1);
        cluster.eventually(
                "the failure is counted", () -> read("pi").getStatus().getFailed(), f -> f != null);
        cluster.clock.advance(Duration.ofSeconds(9));
        assertThat(cluster.pods()).hasSize(1);
        cluster.clock.advance(Duration.ofSeconds(1));

        cluster.exit(cluster.awaitActive(1).getFirst(), 0);
        var done = awaitConditions("pi", "SuccessCriteriaMet", "Complete");
        assertThat(done.getStatus().getSucceeded()).isEqualTo(1);
        assertThat(done.getStatus().getFailed()).isEqualTo(1);
        assertThat(done.getStatus().getCompletionTime()).isEqualTo("2026-01-01T00:00:10Z");
        assertThat(cluster.pods()).noneMatch(JobSnapshot::hasFinalizer);

        cluster.clock.advance(Duration.ofSeconds(99));
        assertThat(read("pi").getMetadata().getDeletionTimestamp()).isNull();
        cluster.clock.advance(Duration.ofSeconds(1));
        cluster.eventually(
                "the Job is being deleted",
                () -> read("pi"),
                job -> job == null || job.getMetadata().getDeletionTimestamp() != null);
    }

    @Test
    void indexedPodsGetTheirIndexAndAFailedIndexEventuallyFailsTheJob() {
        cluster.apply(
                job(
                        "parts",
                        """
                        completionMode: Indexed
                          completions: 2
                          parallelism: 2
                          backoffLimitPerIndex: 0\
                        """));
        var pods = cluster.awaitActive(2);
        assertThat(pods).extracting(pod -> pod.getSpec().getHostname()).contains("parts-1");
        cluster.exit(pods.get(0), 0);
        cluster.exit(pods.get(1), 1);
        var job = awaitConditions("parts", "FailureTarget", "Failed");
        assertThat(job.getStatus().getConditions().getLast().getReason())
                .isEqualTo("FailedIndexes");
        assertThat(job.getStatus().getCompletedIndexes()).isEqualTo("0");
        assertThat(job.getStatus().getFailedIndexes()).isEqualTo("1");
    }

    @Test
    void podsOfADeletedJobLoseTheirFinalizer() {
        cluster.apply(job("gone", "parallelism: 3"));
        var pods = cluster.awaitActive(3);
        cluster.client.resource(read("gone")).delete();
        pods.forEach(pod -> cluster.client.resource(pod).delete());
        cluster.eventually("no Pod is left", cluster::pods, List::isEmpty);
    }

    @Test
    void theDeadlineOfAJobRestartsWhenItIsResumed() {
        cluster.apply(job("paused", "activeDeadlineSeconds: 100"));
        cluster.awaitActive(1);
        suspend("paused", true);
        awaitConditions("paused", "Suspended");
        cluster.clock.advance(Duration.ofHours(1));

        suspend("paused", false);
        cluster.awaitActive(1);
        var resumed =
                cluster.eventually(
                        "a new start",
                        () -> read("paused"),
                        job -> "2026-01-01T01:00:00Z".equals(job.getStatus().getStartTime()));
        assertThat(types(resumed)).containsExactly("Suspended");
        var late =
                cluster.eventually(
                        "the new deadline ends the Job",
                        () -> {
                            cluster.clock.advance(Duration.ofSeconds(100));
                            return read("paused");
                        },
                        job -> types(job).contains("Failed"));
        assertThat(late.getStatus().getConditions().getLast().getReason())
                .isEqualTo("DeadlineExceeded");
    }

    private void suspend(String name, boolean suspend) {
        cluster.client
                .resource(read(name))
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"suspend\": %s}}".formatted(suspend));
    }

    @Test
    void aManuallyDeletedPodCountsAsOneFailureAndFinishedWorkIsNotRepeated() {
        cluster.apply(job("twice", "completions: 2"));
        var done = cluster.awaitActive(1).getFirst();
        cluster.exit(done, 0);
        cluster.client.resource(done).delete();
        cluster.client.resource(cluster.awaitActive(1).getFirst()).delete();
        cluster.eventually(
                "the failure is counted",
                () -> read("twice").getStatus().getFailed(),
                failed -> failed != null);
        cluster.clock.advance(Duration.ofSeconds(10));

        cluster.exit(cluster.awaitActive(1).getFirst(), 0);
        var job = awaitConditions("twice", "SuccessCriteriaMet", "Complete");
        assertThat(job.getStatus().getSucceeded()).isEqualTo(2);
        assertThat(job.getStatus().getFailed()).isEqualTo(1);
        assertThat(cluster.pods()).hasSize(1);
    }
}
