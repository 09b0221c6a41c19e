package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Conformance tests for unknown and duplicate fields, which {@code fieldValidation=Strict} rejects.
 */
final class FieldValidationScenarios {

    private static final String PREFIX = "[sig-api-machinery] FieldValidation should ";
    private static final String STRICT = "?fieldValidation=Strict";

    private static final String SCHEMA =
            """
            {"type": "object", "properties": {"spec": {"type": "object", "properties": {
              "foo": {"type": "string"}}}}}
            """;

    private FieldValidationScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                new ConformanceScenario(
                        PREFIX
                                + "detect unknown and duplicate fields of a typed object"
                                + " [Conformance]",
                        FieldValidationScenarios::typed),
                new ConformanceScenario(
                        PREFIX + "detect unknown metadata fields of a typed object [Conformance]",
                        FieldValidationScenarios::typedMetadata),
                new ConformanceScenario(
                        PREFIX
                                + "create/apply a valid CR for CRD with validation schema"
                                + " [Conformance]",
                        FieldValidationScenarios::validObject),
                new ConformanceScenario(
                        PREFIX
                                + "create/apply an invalid CR with extra properties for CRD with"
                                + " validation schema [Conformance]",
                        FieldValidationScenarios::extraProperties),
                new ConformanceScenario(
                        PREFIX
                                + "create/apply a CR with unknown fields for CRD with no validation"
                                + " schema [Conformance]",
                        FieldValidationScenarios::noSchema),
                new ConformanceScenario(
                        PREFIX
                                + "detect duplicates in a CR when preserving unknown fields"
                                + " [Conformance]",
                        FieldValidationScenarios::duplicates),
                new ConformanceScenario(
                        PREFIX
                                + "detect unknown metadata fields in both the root and embedded"
                                + " object of a CR [Conformance]",
                        FieldValidationScenarios::embeddedMetadata));
    }

    private static void contains(String text, String part) {
        Expect.that(text.contains(part), "a message with " + part, text);
    }

    private static String deployment(String metadata, String spec) {
        return """
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "test"%s},
         "spec": {%s "selector": {"matchLabels": {"app": "a"}}, "template": {
           "metadata": {"labels": {"app": "a"}},
           "spec": {"containers": [{"name": "c", "image": "busybox:1.36"}]}}}}
        """
                .formatted(metadata, spec);
    }

    private static String deployments(ClusterFixture cluster) {
        return "/apis/apps/v1/namespaces/" + cluster.namespace() + "/deployments" + STRICT;
    }

    private static void typed(ClusterFixture cluster) {
        String message =
                cluster.post(
                                deployments(cluster),
                                deployment(
                                        "",
                                        "\"unknownField\": \"x\", \"paused\": true, \"paused\":"
                                                + " false,"))
                        .rejected(400);
        contains(message, "unknown field \"spec.unknownField\"");
        contains(message, "duplicate field \"spec.paused\"");
    }

    private static void typedMetadata(ClusterFixture cluster) {
        String message =
                cluster.post(deployments(cluster), deployment(", \"unknownMeta\": \"x\"", ""))
                        .rejected(400);
        contains(message, "unknown field \"metadata.unknownMeta\"");
    }

    private static void validObject(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, SCHEMA, "v1")) {
            String object = kind.object("v1", "valid", "\"spec\": {\"foo\": \"bar\"}");
            cluster.post(kind.path("v1") + STRICT, object).ok();
            apply(cluster, kind, "valid", object).ok();
        }
    }

    private static ApiReply apply(
            ClusterFixture cluster, CrdFixture kind, String name, String object) {
        return cluster.send(
                "PATCH",
                kind.path("v1") + "/" + name + STRICT + "&fieldManager=conformance&force=true",
                "application/apply-patch+yaml",
                ClusterFixture.JSON,
                object);
    }

    private static void extraProperties(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, SCHEMA, "v1")) {
            String object =
                    kind.object("v1", "extra", "\"spec\": {\"foo\": \"bar\", \"extra\": 1}");
            String expected = "unknown field \"spec.extra\"";
            contains(cluster.post(kind.path("v1") + STRICT, object).rejected(400), expected);
            ApiReply applied = apply(cluster, kind, "extra", object);
            Expect.that(applied.code() >= 400, "a refusal", applied);
            contains(applied.text(), "extra");
        }
    }

    private static void noSchema(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, CrdFixture.PERMISSIVE_SCHEMA, "v1")) {
            String object = kind.object("v1", "any", "\"spec\": {\"foo\": \"bar\", \"extra\": 1}");
            cluster.post(kind.path("v1") + STRICT, object).ok();
            apply(cluster, kind, "any", object).ok();
        }
    }

    private static void duplicates(ClusterFixture cluster) throws InterruptedException {
        try (var kind = CrdFixture.define(cluster, CrdFixture.PERMISSIVE_SCHEMA, "v1")) {
            String object =
                    kind.object("v1", "twice", "\"spec\": {\"foo\": \"a\", \"foo\": \"b\"}");
            contains(
                    cluster.post(kind.path("v1") + STRICT, object).rejected(400),
                    "duplicate field \"spec.foo\"");
        }
    }

    /**
     * Checks that an embedded resource's metadata is validated even where unknown fields are
     * preserved.
     */
    private static void embeddedMetadata(ClusterFixture cluster) throws InterruptedException {
        String schema =
                """
                {"type": "object", "x-kubernetes-preserve-unknown-fields": true, "properties": {
                  "spec": {"type": "object", "properties": {"template": {"type": "object",
                    "x-kubernetes-embedded-resource": true,
                    "x-kubernetes-preserve-unknown-fields": true}}}}}
                """;
        try (var kind = CrdFixture.define(cluster, schema, "v1")) {
            String object =
                    """
                    {"apiVersion": "%1$s/v1", "kind": "Test", "metadata": {"name": "test", "unknownMeta": 1},
                     "spec": {"template": {"apiVersion": "example.com/v1", "kind": "Any",
                       "metadata": {"name": "inner", "unknownInnerMeta": 1}, "any": "thing"}}}
                    """
                            .formatted(kind.group());
            String message = cluster.post(kind.path("v1") + STRICT, object).rejected(400);
            contains(message, "unknown field \"metadata.unknownMeta\"");
            contains(message, "unknown field \"spec.template.metadata.unknownInnerMeta\"");
            ApiReply applied = apply(cluster, kind, "test", object);
            Expect.that(applied.code() >= 400, "a refusal", applied);
            contains(applied.text(), "unknownMeta");
            JsonNode created = cluster.post(kind.path("v1"), object).ok();
            Expect.that(
                    !created.toString().contains("unknown"),
                    "an object without the fields",
                    created);
            Expect.same(
                    "thing",
                    created.at("/spec/template/any").asString(),
                    "a field that is preserved");
        }
    }
}
