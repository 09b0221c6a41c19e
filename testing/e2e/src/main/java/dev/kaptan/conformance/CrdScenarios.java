package dev.kaptan.conformance;

import static dev.kaptan.conformance.CrdFixture.CRDS_PATH;
import static dev.kaptan.conformance.CrdFixture.PERMISSIVE_SCHEMA;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Conformance tests for CustomResourceDefinitions, their discovery and their published schemas. */
final class CrdScenarios {

    private static final String RESOURCES =
            "[sig-api-machinery] CustomResourceDefinition resources [Privileged:ClusterAdmin] ";
    private static final String PUBLISHED =
            "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] ";
    private static final String DISCOVERY =
            "[sig-api-machinery] AggregatedDiscovery should support ";

    private static final String SCHEMA =
            """
            {"type": "object", "properties": {"spec": {"type": "object", "description": "What is wanted.",
              "properties": {"a": {"type": "string", "default": "A"}, "b": {"type": "integer"}}}}}
            """;

    private CrdScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        RESOURCES
                                + "Simple CustomResourceDefinition creating/deleting custom"
                                + " resource definition objects works [Conformance]",
                        CrdScenarios::createdAndDeleted),
                new ConformanceScenario(
                        RESOURCES
                                + "Simple CustomResourceDefinition listing custom resource"
                                + " definition objects works [Conformance]",
                        CrdScenarios::listed),
                new ConformanceScenario(
                        RESOURCES
                                + "Simple CustomResourceDefinition getting/updating/patching custom"
                                + " resource definition status sub-resource works [Conformance]",
                        CrdScenarios::status),
                new ConformanceScenario(
                        RESOURCES
                                + "custom resource defaulting for requests and from storage works"
                                + " [Conformance]",
                        CrdScenarios::defaults),
                new ConformanceScenario(
                        RESOURCES
                                + "should include custom resource definition resources in discovery"
                                + " documents [Conformance]",
                        CrdScenarios::discovered),
                new ConformanceScenario(
                        "[sig-api-machinery] CustomResourceDefinition Watch"
                                + " [Privileged:ClusterAdmin] CustomResourceDefinition Watch watch"
                                + " on custom resource definition objects [Conformance]",
                        CrdScenarios::watched),
                new ConformanceScenario(
                        PUBLISHED + "works for CRD with validation schema [Conformance]",
                        CrdScenarios::publishedSchema),
                new ConformanceScenario(
                        PUBLISHED
                                + "works for CRD preserving unknown fields at the schema root"
                                + " [Conformance]",
                        CrdScenarios::publishedRoot),
                new ConformanceScenario(
                        PUBLISHED
                                + "works for multiple CRDs of same group but different versions"
                                + " [Conformance]",
                        CrdScenarios::publishedVersions),
                new ConformanceScenario(
                        PUBLISHED
                                + "updates the published spec when one version gets renamed"
                                + " [Conformance]",
                        CrdScenarios::renamed),
                new ConformanceScenario(
                        PUBLISHED
                                + "removes definition from spec when one version gets changed to"
                                + " not be served [Conformance]",
                        CrdScenarios::notServed),
                new ConformanceScenario(
                        DISCOVERY + "aggregated discovery interface for CRDs [Conformance]",
                        CrdScenarios::aggregated),
                new ConformanceScenario(
                        DISCOVERY + "raw aggregated discovery request for CRDs [Conformance]",
                        CrdScenarios::aggregated));
    }

    private static void createdAndDeleted(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, PERMISSIVE_SCHEMA, "v1")) {
            cluster.delete(kind.crdPath()).ok();
            ClusterFixture.await("it is gone", () -> cluster.get(kind.crdPath()).code() == 404);
            ClusterFixture.await(
                    "its objects are gone", () -> cluster.get(kind.path("v1")).code() == 404);
        }
    }

    private static void listed(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, PERMISSIVE_SCHEMA, "v1")) {
            String own = CRDS_PATH + "?labelSelector=conformance%3D" + cluster.namespace();
            Expect.same(1, cluster.get(own).ok().path("items").size(), "the number of definitions");
            cluster.delete(own).ok();
            ClusterFixture.await(
                    "none is left", () -> cluster.get(own).ok().path("items").isEmpty());
            Expect.same(404, cluster.get(kind.crdPath()).code(), "the code");
        }
    }

    private static void status(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, PERMISSIVE_SCHEMA, "v1")) {
            String status = kind.crdPath() + "/status";
            JsonNode conditions = cluster.get(status).ok().at("/status/conditions");
            Expect.that(
                    JsonTrees.strings(conditions, "/type").contains("Established"),
                    "the condition Established",
                    conditions);
            cluster.update(status, unchanged -> {});
            JsonNode patched =
                    cluster.patch(status, "{\"metadata\": {\"annotations\": {\"a\": \"b\"}}}").ok();
            Expect.that(patched.has("status"), "a status", patched);
        }
    }

    private static void defaults(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, SCHEMA, "v1")) {
            String path = kind.path("v1");
            String object = kind.object("v1", "one", "\"spec\": {}");
            Expect.same(
                    "A", cluster.post(path, object).ok().at("/spec/a").asString(), "the default");
            String later =
                    "{\"spec\": {\"versions\": %s}}"
                            .formatted(
                                    CrdFixture.versions(
                                            SCHEMA.replace(
                                                    "{\"type\": \"integer\"}",
                                                    "{\"type\": \"integer\", \"default\": 7}"),
                                            "v1"));
            cluster.patch(kind.crdPath(), later).ok();
            ClusterFixture.await(
                    "the stored object has the new default",
                    () -> cluster.get(path + "/one").ok().at("/spec/b").asInt() == 7);
        }
    }

    private static void discovered(ClusterFixture cluster) {
        JsonNode groups = cluster.get("/apis").ok().path("groups");
        Expect.that(
                JsonTrees.strings(groups, "/name").contains("apiextensions.k8s.io"),
                "the group",
                groups);
        JsonNode resources = cluster.get("/apis/apiextensions.k8s.io/v1").ok().path("resources");
        Expect.that(
                JsonTrees.strings(resources, "/name").contains("customresourcedefinitions"),
                "the resource",
                resources);
    }

    private static void watched(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, PERMISSIVE_SCHEMA, "v1")) {
            String path = kind.path("v1");
            String revision = cluster.get(path).ok().at("/metadata/resourceVersion").asString();
            for (String name : List.of("one", "two")) {
                cluster.post(path, kind.object("v1", name, "")).ok();
                cluster.patch(path + "/" + name, "{\"dummy\": \"test\"}").ok();
                cluster.delete(path + "/" + name).ok();
            }
            var events =
                    cluster.get(path + "?watch=true&timeoutSeconds=1&resourceVersion=" + revision)
                            .events();
            Expect.same(
                    List.of("ADDED", "MODIFIED", "DELETED", "ADDED", "MODIFIED", "DELETED"),
                    events.stream().map(event -> event.path("type").asString()).toList(),
                    "the events");
        }
    }

    private static void publishedSchema(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, SCHEMA, "v1")) {
            ClusterFixture.await(
                    "the schema is published",
                    () ->
                            kind.published("v1")
                                    .at("/properties/spec/description")
                                    .asString()
                                    .equals("What is wanted."));
        }
    }

    private static void publishedRoot(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, PERMISSIVE_SCHEMA, "v1")) {
            ClusterFixture.await(
                    "the schema is published",
                    () ->
                            kind.published("v1")
                                    .path("x-kubernetes-preserve-unknown-fields")
                                    .asBoolean());
        }
    }

    private static void publishedVersions(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, SCHEMA, "v1", "v2")) {
            ClusterFixture.await(
                    "both versions are published",
                    () -> kind.published("v1").isObject() && kind.published("v2").isObject());
        }
    }

    private static void renamed(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, SCHEMA, "v1", "v2")) {
            ClusterFixture.await("v2 is published", () -> kind.published("v2").isObject());
            String versions = CrdFixture.versions(SCHEMA, "v1", "v4");
            cluster.patch(kind.crdPath(), "{\"spec\": {\"versions\": %s}}".formatted(versions))
                    .ok();
            ClusterFixture.await(
                    "v4 is published instead of v2",
                    () ->
                            kind.published("v4").isObject()
                                    && !kind.published("v2").isObject()
                                    && kind.published("v1").isObject());
        }
    }

    private static void notServed(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, SCHEMA, "v1", "v2")) {
            ClusterFixture.await("v2 is published", () -> kind.published("v2").isObject());
            cluster.send(
                            "PATCH",
                            kind.crdPath(),
                            "application/json-patch+json",
                            ClusterFixture.JSON,
                            """
                            [{"op": "replace", "path": "/spec/versions/1/served", "value": false}]
                            """)
                    .ok();
            ClusterFixture.await(
                    "only v1 is published",
                    () -> !kind.published("v2").isObject() && kind.published("v1").isObject());
        }
    }

    private static void aggregated(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, PERMISSIVE_SCHEMA, "v1")) {
            String form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
            ClusterFixture.await(
                    "discovery has the group",
                    () ->
                            JsonTrees.strings(
                                            cluster.get("/apis", form).ok().path("items"),
                                            "/metadata/name")
                                    .contains(kind.group()));
        }
    }
}
