package dev.kaptan.standalone.run.status;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The Node condition with the result of the test of the Pod network between two hosts. */
public enum PodTrafficCondition {
    TESTING("Unknown", "Testing"),
    PASSES("False", "PacketsArrive"),
    BLOCKED("True", "PacketsLost");

    private static final String TYPE = "PodTrafficBlocked";

    private final String status;
    private final String reason;

    PodTrafficCondition(String status, String reason) {
        this.status = status;
        this.reason = reason;
    }

    /** Returns the message if a Node is in this state. */
    public Optional<String> on(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(each -> each.getConditions().stream())
                .filter(each -> TYPE.equals(each.getType()) && status.equals(each.getStatus()))
                .findFirst()
                .map(NodeCondition::getMessage);
    }

    public void set(KubernetesClient client, String node, String message) {
        var condition =
                new NodeConditionBuilder()
                        .withType(TYPE)
                        .withStatus(status)
                        .withReason(reason)
                        .withMessage(message)
                        .withLastTransitionTime(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                        .build();
        client.nodes()
                .withName(node)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.STRATEGIC_MERGE),
                        client.getKubernetesSerialization()
                                .asJson(
                                        Map.of(
                                                "status",
                                                Map.of("conditions", List.of(condition)))));
    }
}
