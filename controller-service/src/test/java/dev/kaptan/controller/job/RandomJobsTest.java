package dev.kaptan.controller.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.SplittableRandom;

/** Runs thousands of Jobs whose Pods succeed, fail, are evicted and are deleted at random. */
class RandomJobsTest {
    private static final int JOBS = 2000;

    @Seeded
    @Test
    void everyJobFinishesAndCountsEachPodOnce() throws InterruptedException {
        for (int seed = 0; seed < Seeds.count(JOBS); seed++) {
            var random = new SplittableRandom(seed);
            var cluster = new FakeJobCluster(randomJob(random));
            for (int round = 0; !cluster.finished(); round++) {
                assertThat(round).as("seed %d ends", seed).isLessThan(500);
                step(cluster, random, seed);
            }
            check(cluster, seed);
        }
    }

    /** The API accepts any number of seconds. */
    @Test
    void aDeadlineMayBeAsLongAsTheApiAllows() throws InterruptedException {
        var job = randomJob(new SplittableRandom(0));
        job.getSpec().setActiveDeadlineSeconds(Long.MAX_VALUE);
        var cluster = new FakeJobCluster(job);
        cluster.settle();
        assertThat(cluster.running()).isNotEmpty();
    }

    private static JobBuilder indexed(JobBuilder job, SplittableRandom random) {
        job.editSpec().withCompletionMode("Indexed").endSpec();
        if (random.nextBoolean()) {
            job.editSpec()
                    .withBackoffLimitPerIndex(random.nextInt(3))
                    .withBackoffLimit(Integer.MAX_VALUE)
                    .endSpec();
        }
        return job;
    }

    private static Job randomJob(SplittableRandom random) {
        var job =
                new JobBuilder()
                        .withNewMetadata()
                        .withNamespace("n")
                        .withName("j")
                        .withUid("job")
                        .endMetadata()
                        .withNewSpec()
                        .withParallelism(random.nextInt(1, 6))
                        .withCompletions(random.nextInt(1, 8))
                        .withBackoffLimit(random.nextInt(8))
                        .withPodReplacementPolicy(
                                random.nextBoolean() ? "Failed" : "TerminatingOrFailed")
                        .withNewTemplate()
                        .withNewMetadata()
                        .endMetadata()
                        .withNewSpec()
                        .withRestartPolicy("Never")
                        .endSpec()
                        .endTemplate()
                        .endSpec();
        if (random.nextInt(4) == 0) {
            job.editSpec().withActiveDeadlineSeconds(random.nextLong(1, 100)).endSpec();
        }
        return (random.nextBoolean() ? indexed(job, random) : job).build();
    }

    private static void step(FakeJobCluster cluster, SplittableRandom random, int seed)
            throws InterruptedException {
        int parallelism = cluster.job().getSpec().getParallelism();
        cluster.settle();
        assertThat(cluster.running()).as("seed %d", seed).hasSizeLessThanOrEqualTo(parallelism);
        cluster.advanceTime(Duration.ofSeconds(random.nextInt(200)));
        if (random.nextBoolean()) {
            cluster.terminateDeleted();
        }
        if (random.nextInt(10) == 0) {
            cluster.restartController();
        }
        for (var pod : cluster.running()) {
            switch (random.nextInt(8)) {
                case 0, 1 -> cluster.exit(pod, 0);
                case 2 -> cluster.exit(pod, 1);
                case 3 -> cluster.evict(pod);
                case 4 -> cluster.delete(pod);
                default -> cluster.run(pod);
            }
        }
    }

    private static void check(FakeJobCluster cluster, int seed) {
        var job = cluster.job();
        var status = job.getStatus();
        int succeeded = JobSnapshot.orDefault(status.getSucceeded(), 0);
        assertThat(cluster.running()).as("seed %d", seed).isEmpty();
        assertThat(cluster.pods()).as("seed %d", seed).noneMatch(JobSnapshot::hasFinalizer);
        assertThat(status.getUncountedTerminatedPods().getFailed()).as("seed %d", seed).isEmpty();
        assertThat(cluster.succeededEver()).as("seed %d", seed).isEqualTo(succeeded);
        if (status.getCompletionTime() != null) {
            assertThat(succeeded).as("seed %d", seed).isEqualTo(job.getSpec().getCompletions());
        }
    }
}
