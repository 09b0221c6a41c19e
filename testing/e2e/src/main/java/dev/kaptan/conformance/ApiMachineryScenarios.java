package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Conformance tests for discovery, lists and the rejection of invalid objects. */
final class ApiMachineryScenarios {

    private static final String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";

    private static final String AGGREGATED =
            "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

    private ApiMachineryScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        "[sig-api-machinery] server version should find the server version"
                                + " [Conformance]",
                        ApiMachineryScenarios::version),
                new ConformanceScenario(
                        "[sig-api-machinery] Discovery should validate PreferredVersion for each"
                                + " APIGroup [Conformance]",
                        ApiMachineryScenarios::preferredVersions),
                new ConformanceScenario(
                        "[sig-api-machinery] Discovery should locate the groupVersion and a"
                                + " resource within each APIGroup [Conformance]",
                        ApiMachineryScenarios::resourcesOfGroups),
                new ConformanceScenario(
                        "[sig-api-machinery] AggregatedDiscovery should support raw aggregated"
                                + " discovery endpoint Accept headers [Conformance]",
                        ApiMachineryScenarios::aggregatedHeaders),
                new ConformanceScenario(
                        "[sig-api-machinery] AggregatedDiscovery should support aggregated"
                                + " discovery interface [Conformance]",
                        ApiMachineryScenarios::aggregated),
                new ConformanceScenario(
                        "[sig-api-machinery] Servers with support for API chunking should return"
                                + " chunks of results for list calls [Conformance]",
                        ApiMachineryScenarios::chunks),
                ConformanceScenario.of(
                                "should support continue listing from the last key",
                                ApiMachineryScenarios::compacted)
                        .slow(),
                new ConformanceScenario(
                        "[sig-api-machinery] Servers with support for Table transformation should"
                                + " return a 406 for a backend which does not implement metadata"
                                + " [Conformance]",
                        ApiMachineryScenarios::noTable),
                new ConformanceScenario(
                        "[sig-node] ConfigMap should fail to create ConfigMap with empty key"
                                + " [Conformance]",
                        cluster -> emptyKey(cluster, "configmaps", "value")),
                new ConformanceScenario(
                        "[sig-node] Secrets should fail to create secret due to empty secret key"
                                + " [Conformance]",
                        cluster -> emptyKey(cluster, "secrets", "dmFsdWU=")),
                new ConformanceScenario(
                        "[sig-network] API Server should provide secure master service"
                                + " [Conformance]",
                        ApiMachineryScenarios::apiService),
                new ConformanceScenario(
                        "[sig-network] API Server should have Endpoints and EndpointSlices"
                                + " pointing to API Server [Conformance]",
                        ApiMachineryScenarios::apiEndpoints));
    }

    private static void version(ClusterFixture cluster) {
        JsonNode version = cluster.get("/version").ok();
        Expect.same("1", version.path("major").asString(), "the major version");
        Expect.that(
                version.path("minor").asString().matches("[0-9]+\\+?"), "a minor version", version);
    }

    private static void preferredVersions(ClusterFixture cluster) {
        for (JsonNode group : cluster.get("/apis").ok().path("groups")) {
            String preferred = group.at("/preferredVersion/groupVersion").asString();
            Expect.that(
                    JsonTrees.strings(group.path("versions"), "/groupVersion").contains(preferred),
                    "the preferred version among the versions",
                    group);
            cluster.get("/apis/" + preferred).ok();
        }
    }

    private static void resourcesOfGroups(ClusterFixture cluster) {
        JsonNode groups = cluster.get("/apis").ok().path("groups");
        Expect.that(groups.size() > 10, "the groups of every cluster", groups.size());
        for (JsonNode group : groups) {
            String version = group.at("/versions/0/groupVersion").asString();
            JsonNode resources = cluster.get("/apis/" + version).ok();
            Expect.same("APIResourceList", resources.path("kind").asString(), "the kind");
            Expect.same(version, resources.path("groupVersion").asString(), "the group version");
        }
    }

    private static void aggregatedHeaders(ClusterFixture cluster) {
        for (String path : List.of("/api", "/apis")) {
            ApiReply apiReply = cluster.get(path, AGGREGATED + "," + ClusterFixture.JSON);
            Expect.same("APIGroupDiscoveryList", apiReply.ok().path("kind").asString(), "the kind");
            Expect.that(
                    apiReply.contentType().contains("as=APIGroupDiscoveryList"),
                    "the content type that was asked for",
                    apiReply.contentType());
            String plain = cluster.get(path).ok().path("kind").asString();
            Expect.same(path.equals("/api") ? "APIVersions" : "APIGroupList", plain, "the kind");
        }
    }

    private static void aggregated(ClusterFixture cluster) {
        JsonNode document = cluster.get("/apis", AGGREGATED).ok();
        var known = new HashSet<>(JsonTrees.strings(document.path("items"), "/metadata/name"));
        Expect.that(
                known.containsAll(
                        List.of("apps", "batch", "networking.k8s.io", "apiextensions.k8s.io")),
                "the groups of every cluster",
                known);
    }

    private static void createTemplates(ClusterFixture cluster, int count) {
        for (int i = 0; i < count; i++) {
            cluster.create(
                    cluster.core("podtemplates"),
                    "{metadata: {name: template-%02d}, template: {spec: {containers: [{name: test, image: test2}]}}}"
                            .formatted(i));
        }
    }

    /**
     * Checks that an expired continue token gets 410 Gone with a new token that resumes the list.
     */
    private static void compacted(ClusterFixture cluster) throws InterruptedException {
        createTemplates(cluster, 10);
        String path = cluster.core("podtemplates");
        JsonNode first = cluster.get(path + "?limit=3").ok();
        String token = first.at("/metadata/continue").asString();
        Instant end = Instant.now().plus(Duration.ofMinutes(20));
        ApiReply apiReply = cluster.get(path + "?limit=3&continue=" + token);
        while (apiReply.code() == 200 && Instant.now().isBefore(end)) {
            TimeUnit.SECONDS.sleep(20);
            apiReply = cluster.get(path + "?limit=3&continue=" + token);
        }
        apiReply.rejected(410);
        String on = apiReply.body().at("/metadata/continue").asString("");
        Expect.that(!on.isEmpty(), "a token to go on with", apiReply);
        cluster.create(
                path,
                "{metadata: {name: template-zz}, template: {spec: {containers: [{name: test, image:"
                        + " test2}]}}}");
        JsonNode second = cluster.get(path + "?limit=3&continue=" + on).ok();
        Expect.same(
                List.of("template-03", "template-04", "template-05"),
                JsonTrees.strings(second.path("items"), "/metadata/name"),
                "what follows the last key");
        Expect.that(
                !second.at("/metadata/resourceVersion")
                        .equals(first.at("/metadata/resourceVersion")),
                "a newer revision",
                second.path("metadata"));
        JsonNode rest =
                cluster.get(path + "?continue=" + second.at("/metadata/continue").asString()).ok();
        Expect.same(
                second.at("/metadata/resourceVersion"),
                rest.at("/metadata/resourceVersion"),
                "the revision, which is one again,");
        Expect.same(5, rest.path("items").size(), "the number of the others");
    }

    private static void chunks(ClusterFixture cluster) {
        String path = cluster.core("podtemplates");
        createTemplates(cluster, 25);
        var seen = new HashSet<String>();
        JsonNode page = cluster.get(path + "?limit=7").ok();
        String revision = page.at("/metadata/resourceVersion").asString();
        while (true) {
            seen.addAll(JsonTrees.strings(page.path("items"), "/metadata/name"));
            Expect.same(revision, page.at("/metadata/resourceVersion").asString(), "the revision");
            String next = page.at("/metadata/continue").asString();
            if (next.isEmpty()) {
                break;
            }
            Expect.same(7, page.path("items").size(), "the length of the page");
            Expect.same(
                    25 - seen.size(),
                    page.at("/metadata/remainingItemCount").asInt(),
                    "the number of the remaining objects");
            page = cluster.get(path + "?limit=7&continue=" + next).ok();
        }
        Expect.same(25, seen.size(), "the number of objects");
    }

    private static void noTable(ClusterFixture cluster) {
        cluster.send(
                        "POST",
                        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                        ClusterFixture.JSON,
                        TABLE,
                        "{\"spec\": {\"nonResourceAttributes\": {\"path\": \"/\", \"verb\":"
                                + " \"get\"}}}")
                .rejected(406);
    }

    private static void emptyKey(ClusterFixture cluster, String plural, String value) {
        cluster.post(
                        cluster.core(plural),
                        "{\"metadata\": {\"name\": \"empty\"}, \"data\": {\"\": \"%s\"}}"
                                .formatted(value))
                .rejected(422);
    }

    private static void apiService(ClusterFixture cluster) {
        JsonNode service = cluster.get("/api/v1/namespaces/default/services/kubernetes").ok();
        Expect.that(
                JsonTrees.strings(service.at("/spec/ports"), "/port").contains("443"),
                "port 443",
                service.path("spec"));
    }

    private static void apiEndpoints(ClusterFixture cluster) {
        JsonNode endpoints = cluster.get("/api/v1/namespaces/default/endpoints/kubernetes").ok();
        Expect.that(!endpoints.path("subsets").isEmpty(), "subsets", endpoints);
        JsonNode slices =
                cluster.get(
                                "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"
                                    + "?labelSelector=kubernetes.io%2Fservice-name%3Dkubernetes")
                        .ok();
        Expect.same(
                endpoints.at("/subsets/0/addresses/0/ip"),
                slices.at("/items/0/endpoints/0/addresses/0"),
                "the address of the API server");
    }
}
