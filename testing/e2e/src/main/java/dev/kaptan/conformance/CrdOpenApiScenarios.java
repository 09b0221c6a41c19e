package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Conformance tests for the OpenAPI schemas of CRDs, which clients use to explain and validate
 * objects.
 */
final class CrdOpenApiScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] CustomResourcePublishOpenAPI [Privileged:ClusterAdmin] works for ";

    private static final String SCHEMA =
            """
            {"type": "object", "description": "Something.", "properties": {
              "spec": {"type": "object", "description": "What is wanted.", "required": ["a"],
                "properties": {"a": {"type": "string", "description": "A letter."}}}}}
            """;

    private CrdOpenApiScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "CRD without validation schema",
                        CrdOpenApiScenarios::withoutSchema),
                ConformanceScenario.of(
                        PREFIX + "CRD preserving unknown fields in an embedded",
                        CrdOpenApiScenarios::embedded),
                ConformanceScenario.of(
                        PREFIX + "multiple CRDs of different groups",
                        cluster -> several(cluster, "example.com", "Test", "example.org", "Test")),
                ConformanceScenario.of(
                        PREFIX + "multiple CRDs of same group and version",
                        cluster ->
                                several(cluster, "example.com", "Test", "example.com", "Other")));
    }

    /**
     * Checks that a CRD without constraints is published in OpenAPI v2 and v3 and accepts any
     * field.
     */
    private static void withoutSchema(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, CrdFixture.PERMISSIVE_SCHEMA, "v1")) {
            ClusterFixture.await(
                    "both documents have the kind",
                    () ->
                            kind.published("v1").isObject()
                                    && kind.publishedInSwagger("v1").isObject());
            JsonNode schema = kind.published("v1");
            Expect.that(!schema.has("required"), "no required fields", schema);
            Expect.that(!schema.path("properties").has("spec"), "no field of its own", schema);
            acceptsAnyFields(
                    cluster, kind, "\"spec\": {\"any\": [{\"thing\": 1}]}, \"more\": true");
        }
    }

    private static void acceptsAnyFields(ClusterFixture cluster, CrdFixture kind, String fields) {
        JsonNode created =
                cluster.post(
                                kind.path("v1") + "?fieldValidation=Strict",
                                kind.object("v1", "test", fields))
                        .ok();
        JsonNode sent = JsonTrees.tree("{" + fields + "}");
        Expect.that(JsonTrees.contains(created, sent), "all fields that were sent", created);
    }

    private static void embedded(ClusterFixture cluster) throws InterruptedException {
        String schema =
                """
                {"type": "object", "properties": {"spec": {"type": "object", "description": "Free.",
                  "x-kubernetes-preserve-unknown-fields": true}}}
                """;
        try (var kind = CrdFixture.define(cluster, schema, "v1")) {
            ClusterFixture.await(
                    "both documents have the kind",
                    () ->
                            kind.published("v1").isObject()
                                    && kind.publishedInSwagger("v1").isObject());
            Expect.same(
                    JsonTrees.tree(schema).at("/properties/spec"),
                    kind.published("v1").at("/properties/spec"),
                    "the field's schema");
            JsonNode older = kind.publishedInSwagger("v1").at("/properties/spec");
            Expect.same("Free.", older.path("description").asString(""), "its older description");
            acceptsAnyFields(cluster, kind, "\"spec\": {\"any\": [{\"thing\": 1}]}");
        }
    }

    private static void several(
            ClusterFixture cluster,
            String domain,
            String name,
            String otherDomain,
            String otherName)
            throws InterruptedException {
        try (var one = CrdFixture.defineNamed(cluster, domain, name, SCHEMA, "v1");
                var other = CrdFixture.defineNamed(cluster, otherDomain, otherName, SCHEMA, "v1")) {
            for (CrdFixture kind : List.of(one, other)) {
                ClusterFixture.await(
                        "both documents have the schema",
                        () ->
                                hasSchema(kind.published("v1"))
                                        && hasSchema(kind.publishedInSwagger("v1")));
            }
            other.close();
            ClusterFixture.await(
                    "only the first is left",
                    () -> !other.published("v1").isObject() && hasSchema(one.published("v1")));
        }
    }

    private static boolean hasSchema(JsonNode published) {
        return published.path("description").asString("").equals("Something.")
                && published
                        .at("/properties/spec/properties/a/description")
                        .asString("")
                        .equals("A letter.")
                && published.at("/properties/spec/required/0").asString("").equals("a");
    }
}
