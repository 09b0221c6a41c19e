package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Namespaces, and what controllers put into them and take out of them. */
final class Namespaces {

    private static final String PREFIX = "[sig-api-machinery] Namespaces [Serial] should ";

    private Namespaces() {}

    static List<Scenario> scenarios() {
        return List.of(
                new Scenario(PREFIX + "patch a Namespace [Conformance]", Namespaces::patch),
                new Scenario(
                        PREFIX + "apply an update to a Namespace [Conformance]",
                        Namespaces::update),
                new Scenario(
                        PREFIX + "apply changes to a namespace status [Conformance]",
                        Namespaces::status),
                new Scenario(
                        PREFIX + "apply a finalizer to a Namespace [Conformance]",
                        Namespaces::finalizer),
                new Scenario(
                        PREFIX
                                + "ensure that all services are removed when a namespace is deleted"
                                + " [Conformance]",
                        cluster ->
                                emptied(
                                        cluster,
                                        "services",
                                        "{\"metadata\": {\"name\": \"a\"}, \"spec\": {\"ports\":"
                                                + " [{\"port\": 80}]}}")),
                new Scenario(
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
                new Scenario(
                        "[sig-auth] ServiceAccounts should guarantee kube-root-ca.crt exist in any"
                                + " namespace [Conformance]",
                        Namespaces::rootCertificate),
                Scenario.of("namespace deletion should delete pod first", Namespaces::podsFirst));
    }

    private static String own(Cluster cluster) {
        return "/api/v1/namespaces/" + cluster.namespace();
    }

    private static void patch(Cluster cluster) {
        cluster.patch(own(cluster), "{\"metadata\": {\"labels\": {\"test\": \"yes\"}}}").ok();
        JsonNode labels = cluster.get(own(cluster)).ok().at("/metadata/labels");
        Expect.same("yes", labels.path("test").asString(), "the label");
    }

    private static void update(Cluster cluster) throws InterruptedException {
        cluster.update(
                own(cluster),
                namespace -> namespace.withObject("/metadata/labels").put("updated", "yes"));
        JsonNode labels = cluster.get(own(cluster)).ok().at("/metadata/labels");
        Expect.same("yes", labels.path("updated").asString(), "the label");
    }

    private static void status(Cluster cluster) {
        String condition =
                """
                {"status": {"conditions": [{"type": "StatusPatch", "status": "True", "reason": "Test", "message": "text"}]}}
                """;
        JsonNode patched = cluster.patch(own(cluster) + "/status", condition).ok();
        Expect.same(
                "StatusPatch", patched.at("/status/conditions/0/type").asString(), "the condition");
        Expect.same("Active", patched.at("/status/phase").asString(), "the phase");
    }

    private static void finalizer(Cluster cluster) throws InterruptedException {
        String wanted = "example.com/conformance";
        Cluster.await(
                "an update without conflict",
                () -> {
                    JsonNode namespace = cluster.get(own(cluster)).ok();
                    ((ObjectNode) namespace.path("spec")).withArray("finalizers").add(wanted);
                    return cluster.put(own(cluster) + "/finalize", namespace).code() == 200;
                });
        JsonNode namespace = cluster.get(own(cluster)).ok();
        Expect.that(
                namespace.at("/spec/finalizers").toString().contains(wanted),
                "the finalizer",
                namespace);
        ((ObjectNode) namespace.path("spec")).putArray("finalizers").add("kubernetes");
        cluster.put(own(cluster) + "/finalize", namespace).ok();
    }

    /** Deletes the test's own namespace, and finds it empty when it is there again. */
    private static void emptied(Cluster cluster, String plural, String object)
            throws InterruptedException {
        Cluster.await(
                "the object can be created",
                () -> cluster.post(cluster.core(plural), object).code() == 201);
        cluster.delete(own(cluster)).ok();
        Cluster.await("the namespace is gone", () -> cluster.get(own(cluster)).code() == 404);
        cluster.post(
                        "/api/v1/namespaces",
                        "{\"metadata\": {\"name\": \"%s\"}}".formatted(cluster.namespace()))
                .ok();
        JsonNode left = cluster.get(cluster.core(plural)).ok().path("items");
        Expect.that(left.isEmpty(), "no " + plural, left);
    }

    private static void rootCertificate(Cluster cluster) throws InterruptedException {
        String map = cluster.core("configmaps/kube-root-ca.crt");
        Cluster.await("the ConfigMap is there", () -> cluster.get(map).code() == 200);
        JsonNode first = cluster.get(map).ok().path("data");
        Expect.that(first.has("ca.crt"), "a certificate", first);
        cluster.delete(map).ok();
        Cluster.await(
                "the ConfigMap is there again",
                () -> cluster.get(map).body().path("data").equals(first));
        cluster.patch(map, "{\"data\": {\"ca.crt\": \"\"}}").ok();
        Cluster.await(
                "the certificate is there again",
                () -> cluster.get(map).body().path("data").equals(first));
    }

    /** A ConfigMap stays for as long as a Pod does that a finalizer keeps. */
    private static void podsFirst(Cluster cluster) throws InterruptedException {
        String pod = Pods.path(cluster, "kept");
        String map = cluster.core("configmaps/needed");
        cluster.create(
                cluster.core("pods"),
                "{metadata: {name: kept, finalizers: [example.com/conformance]}, spec: %s}"
                        .formatted(Pods.SPEC));
        cluster.create(cluster.core("configmaps"), "{metadata: {name: needed}}");
        try {
            cluster.delete(own(cluster)).ok();
            cluster.await(
                    own(cluster),
                    "a condition that tells of the Pod",
                    namespace -> Pods.hasCondition(namespace, "NamespaceContentRemaining", "True"));
            cluster.await(
                    pod,
                    "a Pod being deleted",
                    found -> found.path("metadata").has("deletionTimestamp"));
            JsonNode kept = cluster.get(map).ok();
            Expect.that(!kept.path("metadata").has("deletionTimestamp"), "an untouched map", kept);
        } finally {
            cluster.patch(pod, "{\"metadata\": {\"finalizers\": null}}");
        }
        Cluster.await("the namespace is gone", () -> cluster.get(own(cluster)).code() == 404);
    }
}
