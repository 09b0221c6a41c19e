package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for ServiceAccounts, TokenReviews and SubjectAccessReviews. */
final class ServiceAccountScenarios {

    private ServiceAccountScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        "[sig-auth] ServiceAccounts should create a serviceAccountToken and ensure"
                                + " a successful TokenReview [Conformance]",
                        ServiceAccountScenarios::tokenReview),
                new ConformanceScenario(
                        "[sig-auth] ServiceAccounts should run through the lifecycle of a"
                                + " ServiceAccount [Conformance]",
                        ServiceAccountScenarios::lifecycle),
                new ConformanceScenario(
                        "[sig-auth] ServiceAccounts should update a ServiceAccount [Conformance]",
                        ServiceAccountScenarios::update),
                new ConformanceScenario(
                        "[sig-auth] SubjectReview should support SubjectReview API operations"
                                + " [Conformance]",
                        ServiceAccountScenarios::subjectReview));
    }

    private static String createAccount(ClusterFixture cluster) {
        cluster.post(cluster.core("serviceaccounts"), "{\"metadata\": {\"name\": \"tester\"}}")
                .ok();
        return cluster.core("serviceaccounts/tester");
    }

    private static void tokenReview(ClusterFixture cluster) {
        String account = createAccount(cluster);
        JsonNode request = cluster.post(account + "/token", "{\"spec\": {}}").ok();
        String token = request.at("/status/token").asString();
        JsonNode review =
                cluster.post(
                                "/apis/authentication.k8s.io/v1/tokenreviews",
                                "{\"spec\": {\"token\": \"%s\"}}".formatted(token))
                        .ok();
        Expect.that(review.at("/status/authenticated").asBoolean(), "a valid token", review);
        Expect.same(
                "system:serviceaccount:" + cluster.namespace() + ":tester",
                review.at("/status/user/username").asString(),
                "the user name");
    }

    private static void lifecycle(ClusterFixture cluster) throws InterruptedException {
        String account = createAccount(cluster);
        cluster.patch(
                        account,
                        """
                        {"metadata": {"labels": {"test": "yes"}}, "automountServiceAccountToken": false}
                        """)
                .ok();
        JsonNode found =
                cluster.get("/api/v1/serviceaccounts?labelSelector=test%3Dyes").ok().path("items");
        Expect.that(
                JsonTrees.strings(found, "/metadata/namespace").contains(cluster.namespace()),
                "the account among all of its label",
                found);
        cluster.delete(cluster.core("serviceaccounts") + "?labelSelector=test%3Dyes").ok();
        ClusterFixture.await("the account is gone", () -> cluster.get(account).code() == 404);
    }

    private static void update(ClusterFixture cluster) {
        String account = createAccount(cluster);
        var object = (tools.jackson.databind.node.ObjectNode) cluster.get(account).ok();
        Expect.that(!object.has("automountServiceAccountToken"), "no value at first", object);
        object.put("automountServiceAccountToken", true);
        cluster.put(account, object).ok();
        Expect.that(
                cluster.get(account).ok().path("automountServiceAccountToken").asBoolean(),
                "the value that was written",
                object);
    }

    private static void subjectReview(ClusterFixture cluster) {
        createAccount(cluster);
        String spec =
                """
                {"metadata": {"namespace": "%1$s"}, "spec": {
                  "resourceAttributes": {"namespace": "%1$s", "verb": "list", "resource": "configmaps"},
                  "user": "system:serviceaccount:%1$s:tester",
                  "groups": ["system:serviceaccounts"]}}
                """
                        .formatted(cluster.namespace());
        String reviews = "/apis/authorization.k8s.io/v1/";
        for (String path :
                List.of(
                        reviews + "subjectaccessreviews",
                        reviews
                                + "namespaces/"
                                + cluster.namespace()
                                + "/localsubjectaccessreviews")) {
            String body =
                    path.contains("/namespaces/")
                            ? spec
                            : spec.replaceFirst("\"metadata\": \\{[^}]*}, ", "");
            JsonNode status = cluster.post(path, body).ok().path("status");
            Expect.that(status.has("allowed"), "an answer", status);
            Expect.that(!status.path("allowed").asBoolean(), "no right without a role", status);
        }
    }
}
