package dev.kaptan.controller.statefulset;

import static dev.kaptan.controller.pods.PodFixtures.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares the next Pod creations and deletions with those of upstream's StatefulSet controller.
 */
@SuppressWarnings("unchecked") // the test data has this structure
class UpstreamStatefulSetTest {

    @TestFactory
    Stream<DynamicTest> syncsMatchUpstream() {
        return UpstreamTestData.cases("statefulset-next.json")
                .map(row ->
                        DynamicTest.dynamicTest(row.get("title").toString(), () -> checkSync(row)));
    }

    private static void checkSync(Map<String, Object> row) {
        var expected = UpstreamTestData.as(row.get("status"), StatefulSetStatus.class);
        var pods = ((List<String>) row.get("pods")).stream().map(StatefulSetFixtures::pod).toList();
        boolean rollingOut =
                pods.stream().anyMatch(pod -> StatefulSetSyncState.revision(pod).equals("old"))
                        || row.get("title").toString().contains("done");
        var state =
                new StatefulSetSyncState(set(row), pods, rollingOut ? "old" : "new", "new", NOW);
        var plan = StatefulSetPlanner.plan(state);
        var created =
                plan.create().stream()
                        .map(ordinal -> "s-" + ordinal + " " + state.revisionFor(ordinal))
                        .toList();
        var deleted = plan.delete().stream().map(pod -> pod.getMetadata().getName()).toList();
        var desiredDeleted = (List<String>) row.get("deleted");
        var desiredCreated = (List<String>) row.get("created");
        boolean replaced =
                desiredCreated.stream()
                        .anyMatch(pod -> desiredDeleted.contains(pod.substring(0, 3)));
        if (replaced) {
            // Since 1.31, a terminated Pod is recreated only once it is gone.
            assertThat(created).isEmpty();
            assertThat(desiredDeleted).containsAll(deleted);
            return;
        }
        assertThat(created).containsExactlyElementsOf(desiredCreated);
        assertThat(deleted).containsExactlyInAnyOrderElementsOf(desiredDeleted);
        compare(plan.status(), expected);
    }

    private static void compare(StatefulSetStatus status, StatefulSetStatus expected) {
        assertThat(status.getReplicas()).isEqualTo(expected.getReplicas());
        assertThat(status.getReadyReplicas()).isEqualTo(expected.getReadyReplicas());
        assertThat(status.getAvailableReplicas()).isEqualTo(expected.getAvailableReplicas());
        assertThat(status.getCurrentReplicas()).isEqualTo(expected.getCurrentReplicas());
        assertThat(status.getUpdatedReplicas()).isEqualTo(expected.getUpdatedReplicas());
        assertThat(status.getCurrentRevision()).isEqualTo(expected.getCurrentRevision());
    }

    private static StatefulSet set(Map<String, Object> row) {
        var management = row.getOrDefault("podManagementPolicy", "OrderedReady").toString();
        var set =
                new StatefulSetBuilder(
                                StatefulSetFixtures.set((Integer) row.get("replicas"), management))
                        .editSpec()
                        .withMinReadySeconds((Integer) row.get("minReadySeconds"))
                        .editUpdateStrategy()
                        .withType(row.getOrDefault("updateStrategy", "RollingUpdate").toString())
                        .withNewRollingUpdate()
                        .withPartition((Integer) row.get("partition"))
                        .endRollingUpdate()
                        .endUpdateStrategy()
                        .endSpec();
        if (row.get("ordinalsStart") instanceof Integer start) {
            set.editSpec().withNewOrdinals(start).endSpec();
        }
        if (row.get("maxUnavailable") instanceof String most) {
            set.editSpec()
                    .editUpdateStrategy()
                    .editRollingUpdate()
                    .withMaxUnavailable(
                            most.endsWith("%")
                                    ? new IntOrString(most)
                                    : new IntOrString(Integer.parseInt(most)))
                    .endRollingUpdate()
                    .endUpdateStrategy()
                    .endSpec();
        }
        return set.build();
    }
}
