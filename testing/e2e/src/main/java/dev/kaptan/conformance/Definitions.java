package dev.kaptan.conformance;

import static dev.kaptan.conformance.CustomKind.ANYTHING;
import static dev.kaptan.conformance.CustomKind.DEFINITIONS;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** CustomResourceDefinitions, and what the server publishes about them. */
final class Definitions {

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

    private Definitions() {}

    static List<Scenario> scenarios() {
        return List.of(
                new Scenario(
                        RESOURCES
                                + "Simple CustomResourceDefinition creating/deleting custom"
                                + " resource definition objects works [Conformance]",
                        Definitions::createdAndDeleted),
                new Scenario(
                        RESOURCES
                                + "Simple CustomResourceDefinition listing custom resource"
                                + " definition objects works [Conformance]",
                        Definitions::listed),
                new Scenario(
                        RESOURCES
                                + "Simple CustomResourceDefinition getting/updating/patching custom"
                                + " resource definition status sub-resource works [Conformance]",
                        Definitions::status),
                new Scenario(
                        RESOURCES
                                + "custom resource defaulting for requests and from storage works"
                                + " [Conformance]",
                        Definitions::defaults),
                new Scenario(
                        RESOURCES
                                + "should include custom resource definition resources in discovery"
                                + " documents [Conformance]",
                        Definitions::discovered),
                new Scenario(
                        "[sig-api-machinery] CustomResourceDefinition Watch"
                                + " [Privileged:ClusterAdmin] CustomResourceDefinition Watch watch"
                                + " on custom resource definition objects [Conformance]",
                        Definitions::watched),
                new Scenario(
                        PUBLISHED + "works for CRD with validation schema [Conformance]",
                        Definitions::publishedSchema),
                new Scenario(
                        PUBLISHED
                                + "works for CRD preserving unknown fields at the schema root"
                                + " [Conformance]",
                        Definitions::publishedRoot),
                new Scenario(
                        PUBLISHED
                                + "works for multiple CRDs of same group but different versions"
                                + " [Conformance]",
                        Definitions::publishedVersions),
                new Scenario(
                        PUBLISHED
                                + "updates the published spec when one version gets renamed"
                                + " [Conformance]",
                        Definitions::renamed),
                new Scenario(
                        PUBLISHED
                                + "removes definition from spec when one version gets changed to"
                                + " not be served [Conformance]",
                        Definitions::notServed),
                new Scenario(
                        DISCOVERY + "aggregated discovery interface for CRDs [Conformance]",
                        Definitions::aggregated),
                new Scenario(
                        DISCOVERY + "raw aggregated discovery request for CRDs [Conformance]",
                        Definitions::aggregated));
    }

    private static void createdAndDeleted(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, ANYTHING, "v1")) {
            cluster.delete(kind.definition()).ok();
            Cluster.await("it is gone", () -> cluster.get(kind.definition()).code() == 404);
            Cluster.await("its objects are gone", () -> cluster.get(kind.path("v1")).code() == 404);
        }
    }

    private static void listed(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, ANYTHING, "v1")) {
            String own = DEFINITIONS + "?labelSelector=conformance%3D" + cluster.namespace();
            Expect.same(1, cluster.get(own).ok().path("items").size(), "the number of definitions");
            cluster.delete(own).ok();
            Cluster.await("none is left", () -> cluster.get(own).ok().path("items").isEmpty());
            Expect.same(404, cluster.get(kind.definition()).code(), "the code");
        }
    }

    private static void status(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, ANYTHING, "v1")) {
            String status = kind.definition() + "/status";
            JsonNode conditions = cluster.get(status).ok().at("/status/conditions");
            Expect.that(
                    Json.texts(conditions, "/type").contains("Established"),
                    "the condition Established",
                    conditions);
            cluster.update(status, unchanged -> {});
            JsonNode patched =
                    cluster.patch(status, "{\"metadata\": {\"annotations\": {\"a\": \"b\"}}}").ok();
            Expect.that(patched.has("status"), "a status", patched);
        }
    }

    private static void defaults(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, SCHEMA, "v1")) {
            String path = kind.path("v1");
            String object = kind.object("v1", "one", "\"spec\": {}");
            Expect.same(
                    "A", cluster.post(path, object).ok().at("/spec/a").asString(), "the default");
            String later =
                    "{\"spec\": {\"versions\": %s}}"
                            .formatted(
                                    CustomKind.versions(
                                            SCHEMA.replace(
                                                    "{\"type\": \"integer\"}",
                                                    "{\"type\": \"integer\", \"default\": 7}"),
                                            "v1"));
            cluster.patch(kind.definition(), later).ok();
            Cluster.await(
                    "the stored object has the new default",
                    () -> cluster.get(path + "/one").ok().at("/spec/b").asInt() == 7);
        }
    }

    private static void discovered(Cluster cluster) {
        JsonNode groups = cluster.get("/apis").ok().path("groups");
        Expect.that(
                Json.texts(groups, "/name").contains("apiextensions.k8s.io"), "the group", groups);
        JsonNode resources = cluster.get("/apis/apiextensions.k8s.io/v1").ok().path("resources");
        Expect.that(
                Json.texts(resources, "/name").contains("customresourcedefinitions"),
                "the resource",
                resources);
    }

    private static void watched(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, ANYTHING, "v1")) {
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

    private static void publishedSchema(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, SCHEMA, "v1")) {
            Cluster.await(
                    "the schema is published",
                    () ->
                            kind.published("v1")
                                    .at("/properties/spec/description")
                                    .asString()
                                    .equals("What is wanted."));
        }
    }

    private static void publishedRoot(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, ANYTHING, "v1")) {
            Cluster.await(
                    "the schema is published",
                    () ->
                            kind.published("v1")
                                    .path("x-kubernetes-preserve-unknown-fields")
                                    .asBoolean());
        }
    }

    private static void publishedVersions(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, SCHEMA, "v1", "v2")) {
            Cluster.await(
                    "both versions are published",
                    () -> kind.published("v1").isObject() && kind.published("v2").isObject());
        }
    }

    private static void renamed(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, SCHEMA, "v1", "v2")) {
            Cluster.await("v2 is published", () -> kind.published("v2").isObject());
            String versions = CustomKind.versions(SCHEMA, "v1", "v4");
            cluster.patch(kind.definition(), "{\"spec\": {\"versions\": %s}}".formatted(versions))
                    .ok();
            Cluster.await(
                    "v4 is published instead of v2",
                    () ->
                            kind.published("v4").isObject()
                                    && !kind.published("v2").isObject()
                                    && kind.published("v1").isObject());
        }
    }

    private static void notServed(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, SCHEMA, "v1", "v2")) {
            Cluster.await("v2 is published", () -> kind.published("v2").isObject());
            cluster.send(
                            "PATCH",
                            kind.definition(),
                            "application/json-patch+json",
                            Cluster.JSON,
                            """
                            [{"op": "replace", "path": "/spec/versions/1/served", "value": false}]
                            """)
                    .ok();
            Cluster.await(
                    "only v1 is published",
                    () -> !kind.published("v2").isObject() && kind.published("v1").isObject());
        }
    }

    private static void aggregated(Cluster cluster) throws InterruptedException {
        try (var kind = CustomKind.define(cluster, ANYTHING, "v1")) {
            String form = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
            Cluster.await(
                    "discovery has the group",
                    () ->
                            Json.texts(
                                            cluster.get("/apis", form).ok().path("items"),
                                            "/metadata/name")
                                    .contains(kind.group()));
        }
    }
}
