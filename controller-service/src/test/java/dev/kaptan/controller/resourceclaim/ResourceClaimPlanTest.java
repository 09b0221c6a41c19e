package dev.kaptan.controller.resourceclaim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.device.ResourceClaimPatcher;
import dev.kaptan.testing.Seeded;
import dev.kaptan.testing.Seeds;

import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReference;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReferenceBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class ResourceClaimPlanTest {

    private static ResourceClaim claim(
            boolean terminating, boolean allocated, boolean kept, int users) {
        var references = new ArrayList<ResourceClaimConsumerReference>();
        for (int i = 0; i < users; i++) {
            references.add(
                    new ResourceClaimConsumerReferenceBuilder()
                            .withResource("pods")
                            .withName("p" + i)
                            .withUid("u" + i)
                            .build());
        }
        return new ResourceClaimBuilder()
                .withNewMetadata()
                .withName("c")
                .withDeletionTimestamp(terminating ? "2026-01-01T00:00:00Z" : null)
                .withFinalizers(kept ? List.of(ResourceClaimPatcher.FINALIZER) : List.of())
                .endMetadata()
                .withNewStatus()
                .withAllocation(allocated ? new AllocationResult() : null)
                .withReservedFor(references)
                .endStatus()
                .build();
    }

    private static ResourceClaim afterExecuting(ResourceClaimPlan plan, ResourceClaim claim) {
        var changed = new ResourceClaimBuilder(claim);
        if (plan.release()) {
            changed.editStatus().withReservedFor(plan.users()).endStatus();
        }
        if (plan.deallocate()) {
            changed.editStatus().withAllocation(null).endStatus();
        }
        if (plan.removeFinalizer()) {
            changed.editMetadata().withFinalizers(List.of()).endMetadata();
        }
        return changed.build();
    }

    @Seeded
    @Test
    void deallocatesNoDeviceInUseAndConvergesInOneRound() {
        for (int seed = 0; seed < Seeds.count(5_000); seed++) {
            var random = new SplittableRandom(seed);
            var claim =
                    claim(
                            random.nextBoolean(),
                            random.nextBoolean(),
                            random.nextBoolean(),
                            random.nextInt(4));
            var needing =
                    ClaimReservations.of(claim).stream()
                            .filter(user -> random.nextBoolean())
                            .toList();
            var plan = ResourceClaimPlan.of(claim, needing, random.nextBoolean());
            var after = afterExecuting(plan, claim);
            assertThat(ClaimReservations.of(after)).as("seed %d", seed).isEqualTo(needing);
            if (!needing.isEmpty()) {
                assertThat(plan.deallocate() || plan.removeFinalizer() || plan.delete())
                        .as("seed %d", seed)
                        .isFalse();
            }
            var next = ResourceClaimPlan.of(after, needing, false);
            assertThat(next.release() || next.deallocate() || next.removeFinalizer())
                    .as("seed %d leaves nothing to plan", seed)
                    .isFalse();
        }
    }

    @Test
    void keepsDevicesThatWaitForTheirFirstConsumer() {
        var plan = ResourceClaimPlan.of(claim(false, true, true, 0), List.of(), false);
        assertThat(plan.deallocate() || plan.removeFinalizer() || plan.release()).isFalse();
    }

    @Test
    void deallocatesADeletedClaimOnceItIsUnused() {
        var claim = claim(true, true, true, 1);
        assertThat(
                        ResourceClaimPlan.of(claim, ClaimReservations.of(claim), false)
                                .removeFinalizer())
                .isFalse();
        var plan = ResourceClaimPlan.of(claim, List.of(), false);
        assertThat(plan.deallocate() && plan.removeFinalizer()).isTrue();
    }

    @Test
    void generatedClaimNamesKeepPartOfBothNames() {
        assertThat(ResourceClaimFactory.baseName("web-0", "gpu")).isEqualTo("web-0-gpu-");
        assertThat(ResourceClaimFactory.baseName("p".repeat(60), "e".repeat(60)))
                .isEqualTo("p".repeat(28) + "-" + "e".repeat(28));
    }
}
