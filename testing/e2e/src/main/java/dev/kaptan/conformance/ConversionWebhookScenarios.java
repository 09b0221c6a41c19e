package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Conformance tests for CRD conversion webhooks. In the test CRD, v2 splits v1's {@code hostPort}
 * into two fields.
 */
final class ConversionWebhookScenarios {

    private static final String PREFIX =
            "[sig-api-machinery] CustomResourceConversionWebhook [Privileged:ClusterAdmin] should"
                    + " be able to convert ";

    private ConversionWebhookScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        PREFIX + "from CR v1 to CR v2", ConversionWebhookScenarios::single),
                ConformanceScenario.of(
                        PREFIX + "a non homogeneous list", ConversionWebhookScenarios::mixed),
                ConformanceScenario.of(
                        "CustomResourceFieldSelectors MUST list and watch",
                        ConversionWebhookScenarios::selected));
    }

    /** Builds the webhook's response to a {@code ConversionReview} request. */
    private static ObjectNode convert(JsonNode request) {
        ObjectNode response = JsonTrees.object();
        response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        String desired = request.path("desiredAPIVersion").asString();
        for (JsonNode object : request.path("objects")) {
            var copy = (ObjectNode) object.deepCopy();
            if (desired.endsWith("/v2")) {
                String[] parts = copy.path("hostPort").asString("").split(":", 2);
                copy.put("host", parts[0]).put("port", parts[1]).remove("hostPort");
            } else {
                copy.put(
                                "hostPort",
                                copy.path("host").asString("")
                                        + ":"
                                        + copy.path("port").asString(""))
                        .remove(List.of("host", "port"));
            }
            converted.add(copy.put("apiVersion", desired));
        }
        return response;
    }

    /** Creates a CRD that serves v1 and v2 and stores v1. */
    private static CrdFixture define(ClusterFixture cluster) throws InterruptedException {
        return CrdFixture.define(cluster, CrdFixture.PERMISSIVE_SCHEMA, "v1", "v2");
    }

    private static void convertBy(
            WebhookServer webhookServer, ClusterFixture cluster, CrdFixture kind) {
        webhookServer.handle("/convert", ConversionWebhookScenarios::convert);
        cluster.patch(
                        kind.crdPath(),
                        """
                        {"spec": {"conversion": {"strategy": "Webhook", "webhook": {
                          "conversionReviewVersions": ["v1"], "clientConfig": %s}}}}
                        """
                                .formatted(webhookServer.clientConfig("/convert")))
                .ok();
    }

    private static void single(ClusterFixture cluster) throws Exception {
        try (var webhookServer = WebhookServer.start(cluster);
                var kind = define(cluster)) {
            convertBy(webhookServer, cluster, kind);
            String object = kind.object("v1", "test", "\"hostPort\": \"localhost:8080\"");
            cluster.post(kind.path("v1"), object).ok();
            JsonNode converted =
                    cluster.await(
                            kind.path("v2") + "/test",
                            "the object in v2",
                            found -> found.has("host"));
            Expect.same("localhost", converted.path("host").asString(), "the host");
            Expect.same("8080", converted.path("port").asString(""), "the port");
            Expect.that(!converted.has("hostPort"), "no field of v1", converted);
            kind.remove();
        }
    }

    /** Checks that objects stored in either version are returned in the requested version. */
    private static void mixed(ClusterFixture cluster) throws Exception {
        try (var webhookServer = WebhookServer.start(cluster);
                var kind = define(cluster)) {
            convertBy(webhookServer, cluster, kind);
            cluster.post(
                            kind.path("v1"),
                            kind.object("v1", "one", "\"hostPort\": \"localhost:8080\""))
                    .ok();
            cluster.send(
                            "PATCH",
                            kind.crdPath(),
                            "application/json-patch+json",
                            ClusterFixture.JSON,
                            """
                            [{"op": "replace", "path": "/spec/versions/0/storage", "value": false},
                             {"op": "replace", "path": "/spec/versions/1/storage", "value": true}]
                            """)
                    .ok();
            String second = "\"host\": \"example.com\", \"port\": \"443\"";
            cluster.post(kind.path("v2"), kind.object("v2", "two", second)).ok();
            cluster.await(
                    kind.path("v1"),
                    "both in v1",
                    list ->
                            JsonTrees.strings(list.path("items"), "/hostPort")
                                    .equals(List.of("localhost:8080", "example.com:443")));
            cluster.await(
                    kind.path("v2"),
                    "both in v2",
                    list ->
                            JsonTrees.strings(list.path("items"), "/host")
                                            .equals(List.of("localhost", "example.com"))
                                    && JsonTrees.strings(list.path("items"), "/port")
                                            .equals(List.of("8080", "443")));
            kind.remove();
        }
    }

    private static void selected(ClusterFixture cluster) throws Exception {
        String fields = "[{\"jsonPath\": \".host\"}, {\"jsonPath\": \".port\"}]";
        String schema =
                """
                {"type": "object", "properties": {"host": {"type": "string"}, "port": {"type": "string"}}}
                """;
        try (var kind = CrdFixture.define(cluster, schema, "v1")) {
            cluster.send(
                            "PATCH",
                            kind.crdPath(),
                            "application/json-patch+json",
                            ClusterFixture.JSON,
                            "[{\"op\": \"add\", \"path\": \"/spec/versions/0/selectableFields\","
                                    + " \"value\": %s}]".formatted(fields))
                    .ok();
            String objects = kind.path("v1");
            String both = objects + "?fieldSelector=host%3Dhost1%2Cport%3D80";
            ClusterFixture.await(
                    "the fields can be selected", () -> cluster.get(both).code() == 200);
            String revision = cluster.get(objects).ok().at("/metadata/resourceVersion").asString();
            create(cluster, kind, "one", "host1", "80");
            create(cluster, kind, "two", "host1", "8080");
            create(cluster, kind, "three", "host2", "80");
            String host = objects + "?fieldSelector=host%3Dhost1";
            Expect.same(List.of("one", "two"), names(cluster, host), "those of host1");
            Expect.same(List.of("one"), names(cluster, both), "those of host1 and port 80");
            cluster.patch(objects + "/two", "{\"host\": \"host2\"}").ok();
            cluster.delete(objects + "/one").ok();
            Expect.same(List.of(), names(cluster, host), "those of host1 afterwards");
            Expect.same(
                    List.of("ADDED one", "ADDED two", "DELETED two", "DELETED one"),
                    cluster
                            .get(host + "&watch=true&timeoutSeconds=2&resourceVersion=" + revision)
                            .events()
                            .stream()
                            .map(event ->
                                    event.path("type").asString()
                                            + " "
                                            + event.at("/object/metadata/name").asString())
                            .toList(),
                    "the events of host1");
        }
    }

    private static void create(
            ClusterFixture cluster, CrdFixture kind, String name, String host, String port) {
        String fields = "\"host\": \"%s\", \"port\": \"%s\"".formatted(host, port);
        cluster.post(kind.path("v1"), kind.object("v1", name, fields)).ok();
    }

    private static List<String> names(ClusterFixture cluster, String path) {
        return JsonTrees.strings(cluster.get(path).ok().path("items"), "/metadata/name").stream()
                .sorted()
                .toList();
    }
}
