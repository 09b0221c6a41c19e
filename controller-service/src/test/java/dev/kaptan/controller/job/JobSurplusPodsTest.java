package dev.kaptan.controller.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that an index fails when its Pods fail, but not when the Job itself deletes them. */
class JobSurplusPodsTest {
    private FakeJobCluster cluster;

    @BeforeEach
    void runThree() throws InterruptedException {
        cluster =
                new FakeJobCluster(
                        new JobBuilder()
                                .withNewMetadata()
                                .withNamespace("n")
                                .withName("j")
                                .withUid("job")
                                .endMetadata()
                                .withNewSpec()
                                .withCompletionMode("Indexed")
                                .withParallelism(3)
                                .withCompletions(3)
                                .withBackoffLimitPerIndex(0)
                                .withBackoffLimit(Integer.MAX_VALUE)
                                .withNewTemplate()
                                .withNewMetadata()
                                .endMetadata()
                                .withNewSpec()
                                .withRestartPolicy("Never")
                                .endSpec()
                                .endTemplate()
                                .endSpec()
                                .build());
        cluster.settle();
        assertThat(cluster.running()).hasSize(3);
    }

    private void finish() throws InterruptedException {
        cluster.terminateDeleted();
        for (int round = 0; round < 3; round++) {
            cluster.settle();
            cluster.running().forEach(pod -> cluster.exit(pod, 0));
        }
        cluster.settle();
        assertThat(cluster.job().getStatus().getFailedIndexes()).isEmpty();
        assertThat(cluster.job().getStatus().getCompletedIndexes()).isEqualTo("0-2");
    }

    @Test
    void aJobStillCompletesAfterParallelismIsLowered() throws InterruptedException {
        cluster.edit(job -> job.editSpec().withParallelism(1).endSpec());
        cluster.settle();
        assertThat(cluster.running()).hasSize(1);
        finish();
    }

    @Test
    void aSuspendedJobContinuesWhenResumed() throws InterruptedException {
        cluster.edit(job -> job.editSpec().withSuspend(true).endSpec());
        cluster.settle();
        assertThat(cluster.running()).isEmpty();
        cluster.edit(job -> job.editSpec().withSuspend(false).endSpec());
        finish();
    }
}
