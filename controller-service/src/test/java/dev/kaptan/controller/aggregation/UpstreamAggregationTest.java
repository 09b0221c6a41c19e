package dev.kaptan.controller.aggregation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.pods.UpstreamTestData;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests that aggregated ClusterRoles get the same rules as with upstream's controller. */
class UpstreamAggregationTest {

    /** The API server rejects such a selector. */
    private static final String INVALID = "invalid selector";

    @TestFactory
    Stream<DynamicTest> aggregatesRules() {
        return UpstreamTestData.cases("rbac-aggregation.json")
                .filter(row -> !row.get("title").equals(INVALID))
                .map(row ->
                        DynamicTest.dynamicTest(
                                (String) row.get("title"),
                                () -> {
                                    List<ClusterRole> roles =
                                            ((List<?>) row.get("clusterRoles"))
                                                    .stream()
                                                            .map(role ->
                                                                    UpstreamTestData.as(
                                                                            role,
                                                                            ClusterRole.class))
                                                            .toList();
                                    var rules =
                                            AggregatedRulesCalculator.of(roles.getFirst(), roles);
                                    if (row.get("answer") instanceof Map<?, ?> response) {
                                        var expected =
                                                response.get("rules") == null
                                                        ? List.of()
                                                        : response.get("rules");
                                        var role =
                                                UpstreamTestData.as(
                                                        Map.of("rules", expected),
                                                        ClusterRole.class);
                                        assertThat(rules).isEqualTo(role.getRules());
                                    } else {
                                        assertThat(rules).isNull();
                                    }
                                }));
    }
}
