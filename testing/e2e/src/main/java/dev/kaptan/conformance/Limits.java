package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** What a LimitRange or a quota does to Pods and to the workloads that make them. */
final class Limits {

    private static final String PODS =
            "{spec: {nodeSelector: {conformance: nowhere}, containers: [";

    private Limits() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(
                        "LimitRange should create a LimitRange with defaults", Limits::defaults),
                Scenario.of(
                        "ReplicationController should surface a failure condition",
                        Limits::surfaced));
    }

    private static JsonNode create(Cluster cluster, String name, String resources) {
        return cluster.create(cluster.core("pods"), pod(name, resources))
                .at("/spec/containers/0/resources");
    }

    private static String pod(String name, String resources) {
        return (PODS + "{name: main, image: 'nginx:1.27', resources: " + resources + "}]}}")
                .replaceFirst("\\{", "{metadata: {name: " + name + "}, ");
    }

    private static void refused(Cluster cluster, String resources, String reason) {
        String message =
                cluster.send(
                                "POST",
                                cluster.core("pods"),
                                "application/yaml",
                                Cluster.JSON,
                                pod("refused", resources))
                        .refused(403);
        Expect.that(message.contains(reason), reason, message);
    }

    private static void defaults(Cluster cluster) throws InterruptedException {
        String ranges = cluster.core("limitranges");
        cluster.create(
                ranges,
                """
                {metadata: {name: test}, spec: {limits: [{type: Container,
                  min: {cpu: 50m, memory: 100Mi}, max: {cpu: 500m, memory: 500Mi},
                  default: {cpu: 500m, memory: 500Mi}, defaultRequest: {cpu: 100m, memory: 200Mi}}]}}
                """);
        Cluster.await(
                "the limits are in force",
                () ->
                        cluster.send(
                                                "POST",
                                                cluster.core("pods") + "?dryRun=All",
                                                "application/yaml",
                                                Cluster.JSON,
                                                pod("dry", "{}"))
                                        .body()
                                        .at("/spec/containers/0/resources")
                                        .size()
                                > 0);
        Expect.same(
                Json.tree(
                        """
                        {"limits": {"cpu": "500m", "memory": "500Mi"}, "requests": {"cpu": "100m", "memory": "200Mi"}}
                        """),
                create(cluster, "none", "{}"),
                "the resources of a Pod that names none");
        Expect.same(
                Json.tree(
                        """
                        {"limits": {"cpu": "300m", "memory": "500Mi"}, "requests": {"cpu": "300m", "memory": "150Mi"}}
                        """),
                create(cluster, "some", "{limits: {cpu: 300m}, requests: {memory: 150Mi}}"),
                "the resources of a Pod that names some");
        refused(
                cluster,
                "{requests: {memory: 50Mi}}",
                "minimum memory usage per Container is 100Mi");
        refused(cluster, "{limits: {cpu: 600m}}", "maximum cpu usage per Container is 500m");
        cluster.update(
                ranges + "/test",
                range ->
                        ((tools.jackson.databind.node.ObjectNode) range.at("/spec/limits/0/min"))
                                .put("memory", "10Mi"));
        Cluster.await(
                "the new minimum is in force",
                () ->
                        cluster.send(
                                                "POST",
                                                cluster.core("pods"),
                                                "application/yaml",
                                                Cluster.JSON,
                                                pod("small", "{requests: {memory: 50Mi}}"))
                                        .code()
                                == 201);
        cluster.delete(ranges + "/test").ok();
        Cluster.await(
                "no limits are in force",
                () ->
                        cluster.send(
                                                "POST",
                                                cluster.core("pods") + "?dryRun=All",
                                                "application/yaml",
                                                Cluster.JSON,
                                                pod("dry", "{limits: {cpu: 600m}}"))
                                        .code()
                                == 201);
    }

    /** The condition goes when the controller no longer wants more than the quota allows. */
    private static void surfaced(Cluster cluster) throws InterruptedException {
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
                        .formatted(Pods.template("test")));
        cluster.await(
                controller,
                "the condition ReplicaFailure",
                found -> Pods.hasCondition(found, "ReplicaFailure", "True"));
        cluster.patch(controller, "{\"spec\": {\"replicas\": 2}}").ok();
        cluster.await(
                controller,
                "no condition ReplicaFailure",
                found ->
                        !Json.texts(found.at("/status/conditions"), "/type")
                                .contains("ReplicaFailure"));
    }
}
