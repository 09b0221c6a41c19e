package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for the effect of LimitRanges and quotas on Pods and their workloads. */
final class LimitRangeAndQuotaScenarios {

    private static final String PODS =
            "{spec: {nodeSelector: {conformance: nowhere}, containers: [";

    private LimitRangeAndQuotaScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        "LimitRange should create a LimitRange with defaults",
                        LimitRangeAndQuotaScenarios::defaults),
                ConformanceScenario.of(
                        "ReplicationController should surface a failure condition",
                        LimitRangeAndQuotaScenarios::quotaFailureCondition));
    }

    private static JsonNode create(ClusterFixture cluster, String name, String resources) {
        return cluster.create(cluster.core("pods"), pod(name, resources))
                .at("/spec/containers/0/resources");
    }

    private static String pod(String name, String resources) {
        return (PODS + "{name: main, image: 'nginx:1.27', resources: " + resources + "}]}}")
                .replaceFirst("\\{", "{metadata: {name: " + name + "}, ");
    }

    private static void expectRejected(ClusterFixture cluster, String resources, String reason) {
        String message =
                cluster.send(
                                "POST",
                                cluster.core("pods"),
                                "application/yaml",
                                ClusterFixture.JSON,
                                pod("refused", resources))
                        .rejected(403);
        Expect.that(message.contains(reason), reason, message);
    }

    private static void defaults(ClusterFixture cluster) throws InterruptedException {
        String ranges = cluster.core("limitranges");
        cluster.create(
                ranges,
                """
                {metadata: {name: test}, spec: {limits: [{type: Container,
                  min: {cpu: 50m, memory: 100Mi}, max: {cpu: 500m, memory: 500Mi},
                  default: {cpu: 500m, memory: 500Mi}, defaultRequest: {cpu: 100m, memory: 200Mi}}]}}
                """);
        ClusterFixture.await(
                "the limits are in force",
                () ->
                        cluster.send(
                                                "POST",
                                                cluster.core("pods") + "?dryRun=All",
                                                "application/yaml",
                                                ClusterFixture.JSON,
                                                pod("dry", "{}"))
                                        .body()
                                        .at("/spec/containers/0/resources")
                                        .size()
                                > 0);
        Expect.same(
                JsonTrees.tree(
                        """
                        {"limits": {"cpu": "500m", "memory": "500Mi"}, "requests": {"cpu": "100m", "memory": "200Mi"}}
                        """),
                create(cluster, "none", "{}"),
                "the resources of a Pod that names none");
        Expect.same(
                JsonTrees.tree(
                        """
                        {"limits": {"cpu": "300m", "memory": "500Mi"}, "requests": {"cpu": "300m", "memory": "150Mi"}}
                        """),
                create(cluster, "some", "{limits: {cpu: 300m}, requests: {memory: 150Mi}}"),
                "the resources of a Pod that names some");
        expectRejected(
                cluster,
                "{requests: {memory: 50Mi}}",
                "minimum memory usage per Container is 100Mi");
        expectRejected(cluster, "{limits: {cpu: 600m}}", "maximum cpu usage per Container is 500m");
        cluster.update(
                ranges + "/test",
                range ->
                        ((tools.jackson.databind.node.ObjectNode) range.at("/spec/limits/0/min"))
                                .put("memory", "10Mi"));
        ClusterFixture.await(
                "the new minimum is in force",
                () ->
                        cluster.send(
                                                "POST",
                                                cluster.core("pods"),
                                                "application/yaml",
                                                ClusterFixture.JSON,
                                                pod("small", "{requests: {memory: 50Mi}}"))
                                        .code()
                                == 201);
        cluster.delete(ranges + "/test").ok();
        ClusterFixture.await(
                "no limits are in force",
                () ->
                        cluster.send(
                                                "POST",
                                                cluster.core("pods") + "?dryRun=All",
                                                "application/yaml",
                                                ClusterFixture.JSON,
                                                pod("dry", "{limits: {cpu: 600m}}"))
                                        .code()
                                == 201);
    }

    /**
     * Checks that a ReplicationController has the ReplicaFailure condition while it exceeds a
     * quota.
     */
    private static void quotaFailureCondition(ClusterFixture cluster) throws InterruptedException {
        cluster.create(
                cluster.core("resourcequotas"), "{metadata: {name: two}, spec: {hard: {pods: 2}}}");
        cluster.await(
                cluster.core("resourcequotas/two"),
                "a counted quota",
                quota -> quota.at("/status/hard/pods").asString("").equals("2"));
        String controller = cluster.core("replicationcontrollers/test");
        cluster.create(
                cluster.core("replicationcontrollers"),
                "{metadata: {name: test}, spec: {replicas: 3, selector: {app: test}, template: %s}}"
                        .formatted(PodFixtures.template("test")));
        cluster.await(
                controller,
                "the condition ReplicaFailure",
                found -> PodFixtures.hasCondition(found, "ReplicaFailure", "True"));
        cluster.patch(controller, "{\"spec\": {\"replicas\": 2}}").ok();
        cluster.await(
                controller,
                "no condition ReplicaFailure",
                found ->
                        !JsonTrees.strings(found.at("/status/conditions"), "/type")
                                .contains("ReplicaFailure"));
    }
}
