package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Conformance tests for Namespaces and the objects that controllers create and delete in them. */
final class NamespaceScenarios {

    private static final String PREFIX = "[sig-api-machinery] Namespaces [Serial] should ";

    private NamespaceScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        PREFIX + "patch a Namespace [Conformance]", NamespaceScenarios::patch),
                new ConformanceScenario(
                        PREFIX + "apply an update to a Namespace [Conformance]",
                        NamespaceScenarios::update),
                new ConformanceScenario(
                        PREFIX + "apply changes to a namespace status [Conformance]",
                        NamespaceScenarios::status),
                new ConformanceScenario(
                        PREFIX + "apply a finalizer to a Namespace [Conformance]",
                        NamespaceScenarios::finalizer),
                new ConformanceScenario(
                        PREFIX
                                + "ensure that all services are removed when a namespace is deleted"
                                + " [Conformance]",
                        cluster ->
                                emptied(
                                        cluster,
                                        "services",
                                        "{\"metadata\": {\"name\": \"a\"}, \"spec\": {\"ports\":"
                                                + " [{\"port\": 80}]}}")),
                new ConformanceScenario(
                        PREFIX
                                + "ensure that all pods are removed when a namespace is deleted"
                                + " [Conformance]",
                        cluster ->
                                emptied(
                                        cluster,
                                        "pods",
                                        """
                                        {"metadata": {"name": "a"}, "spec": {"terminationGracePeriodSeconds": 0,
                                          "containers": [{"name": "main", "image": "nginx:1.27"}]}}
                                        """)),
                new ConformanceScenario(
                        "[sig-auth] ServiceAccounts should guarantee kube-root-ca.crt exist in any"
                                + " namespace [Conformance]",
                        NamespaceScenarios::rootCertificate),
                ConformanceScenario.of(
                        "namespace deletion should delete pod first",
                        NamespaceScenarios::podsFirst));
    }

    private static String namespacePath(ClusterFixture cluster) {
        return "/api/v1/namespaces/" + cluster.namespace();
    }

    private static void patch(ClusterFixture cluster) {
        cluster.patch(namespacePath(cluster), "{\"metadata\": {\"labels\": {\"test\": \"yes\"}}}")
                .ok();
        JsonNode labels = cluster.get(namespacePath(cluster)).ok().at("/metadata/labels");
        Expect.same("yes", labels.path("test").asString(), "the label");
    }

    private static void update(ClusterFixture cluster) throws InterruptedException {
        cluster.update(
                namespacePath(cluster),
                namespace -> namespace.withObject("/metadata/labels").put("updated", "yes"));
        JsonNode labels = cluster.get(namespacePath(cluster)).ok().at("/metadata/labels");
        Expect.same("yes", labels.path("updated").asString(), "the label");
    }

    private static void status(ClusterFixture cluster) {
        String condition =
                """
                {"status": {"conditions": [{"type": "StatusPatch", "status": "True", "reason": "Test", "message": "text"}]}}
                """;
        JsonNode patched = cluster.patch(namespacePath(cluster) + "/status", condition).ok();
        Expect.same(
                "StatusPatch", patched.at("/status/conditions/0/type").asString(), "the condition");
        Expect.same("Active", patched.at("/status/phase").asString(), "the phase");
    }

    private static void finalizer(ClusterFixture cluster) throws InterruptedException {
        String desired = "example.com/conformance";
        ClusterFixture.await(
                "an update without conflict",
                () -> {
                    JsonNode namespace = cluster.get(namespacePath(cluster)).ok();
                    ((ObjectNode) namespace.path("spec")).withArray("finalizers").add(desired);
                    return cluster.put(namespacePath(cluster) + "/finalize", namespace).code()
                            == 200;
                });
        JsonNode namespace = cluster.get(namespacePath(cluster)).ok();
        Expect.that(
                namespace.at("/spec/finalizers").toString().contains(desired),
                "the finalizer",
                namespace);
        ((ObjectNode) namespace.path("spec")).putArray("finalizers").add("kubernetes");
        cluster.put(namespacePath(cluster) + "/finalize", namespace).ok();
    }

    /** Checks that an object is gone after its namespace is deleted and recreated. */
    private static void emptied(ClusterFixture cluster, String plural, String object)
            throws InterruptedException {
        ClusterFixture.await(
                "the object can be created",
                () -> cluster.post(cluster.core(plural), object).code() == 201);
        cluster.delete(namespacePath(cluster)).ok();
        ClusterFixture.await(
                "the namespace is gone", () -> cluster.get(namespacePath(cluster)).code() == 404);
        cluster.post(
                        "/api/v1/namespaces",
                        "{\"metadata\": {\"name\": \"%s\"}}".formatted(cluster.namespace()))
                .ok();
        JsonNode left = cluster.get(cluster.core(plural)).ok().path("items");
        Expect.that(left.isEmpty(), "no " + plural, left);
    }

    private static void rootCertificate(ClusterFixture cluster) throws InterruptedException {
        String map = cluster.core("configmaps/kube-root-ca.crt");
        ClusterFixture.await("the ConfigMap is there", () -> cluster.get(map).code() == 200);
        JsonNode first = cluster.get(map).ok().path("data");
        Expect.that(first.has("ca.crt"), "a certificate", first);
        cluster.delete(map).ok();
        ClusterFixture.await(
                "the ConfigMap is there again",
                () -> cluster.get(map).body().path("data").equals(first));
        cluster.patch(map, "{\"data\": {\"ca.crt\": \"\"}}").ok();
        ClusterFixture.await(
                "the certificate is there again",
                () -> cluster.get(map).body().path("data").equals(first));
    }

    /**
     * Checks that namespace deletion removes Pods first: a ConfigMap stays while a Pod has a
     * finalizer.
     */
    private static void podsFirst(ClusterFixture cluster) throws InterruptedException {
        String pod = PodFixtures.path(cluster, "kept");
        String map = cluster.core("configmaps/needed");
        cluster.create(
                cluster.core("pods"),
                "{metadata: {name: kept, finalizers: [example.com/conformance]}, spec: %s}"
                        .formatted(PodFixtures.SPEC));
        cluster.create(cluster.core("configmaps"), "{metadata: {name: needed}}");
        try {
            cluster.delete(namespacePath(cluster)).ok();
            cluster.await(
                    namespacePath(cluster),
                    "a condition that tells of the Pod",
                    namespace ->
                            PodFixtures.hasCondition(
                                    namespace, "NamespaceContentRemaining", "True"));
            cluster.await(
                    pod,
                    "a Pod being deleted",
                    found -> found.path("metadata").has("deletionTimestamp"));
            JsonNode kept = cluster.get(map).ok();
            Expect.that(!kept.path("metadata").has("deletionTimestamp"), "an untouched map", kept);
        } finally {
            cluster.patch(pod, "{\"metadata\": {\"finalizers\": null}}");
        }
        ClusterFixture.await(
                "the namespace is gone", () -> cluster.get(namespacePath(cluster)).code() == 404);
    }
}
