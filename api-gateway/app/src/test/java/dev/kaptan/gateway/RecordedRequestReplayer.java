package dev.kaptan.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.testing.Polling;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/**
 * Replays recorded client requests, replacing their placeholder names and values with objects that
 * it creates.
 */
final class RecordedRequestReplayer {

    private static final String JSON = "application/json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String NAMESPACE = "t";

    /**
     * A sample object for each resource that the clients write. NAME is the placeholder for its
     * name.
     */
    private static final String SAMPLES =
            """
            configmaps: {data: {a: '1', b: '2'}}
            secrets: {data: {a: AAAA}}
            serviceaccounts: {}
            services: {spec: {selector: {app: web}, ports: [{port: 80}]}}
            nodes: {}
            namespaces: {}
            pods: {spec: {containers: [{name: c, image: x}]}}
            deployments: &workload
              spec:
                selector: {matchLabels: {app: web}}
                template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: x}]}}
            leases: {spec: {holderIdentity: me}}
            roles: {rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}
            rolebindings:
              roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: there}
            jobs: &job {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: x}]}}}}
            cronjobs: {spec: {schedule: '* * * * *', jobTemplate: *job}}
            horizontalpodautoscalers:
              spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
            widgets: {spec: {size: 1}}
            customresourcedefinitions:
              spec:
                group: other.example.com
                scope: Namespaced
                names: {plural: widgets, kind: Widget}
                versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            selfsubjectaccessreviews: {spec: {nonResourceAttributes: {path: /, verb: get}}}
            selfsubjectrulesreviews: {spec: {namespace: default}}
            selfsubjectreviews: {}
            token: {}
            """;

    private static final String WIDGETS =
            """
            {"metadata": {"name": "widgets.example.com"}, "spec": {
              "group": "example.com", "scope": "Namespaced",
              "names": {"plural": "widgets", "kind": "Widget"},
              "versions": [{"name": "v1", "served": true, "storage": true, "schema": {
                "openAPIV3Schema": {"type": "object", "properties": {
                  "spec": {"type": "object", "properties": {"size": {"type": "integer"}}}}}}}]}}
            """;

    private final TestGateway gateway;
    private final HttpClient admin;
    private final ObjectNode samples = Yaml.parseObject(SAMPLES.getBytes(UTF_8));
    private int created;

    RecordedRequestReplayer(TestGateway gateway) throws Exception {
        this.gateway = gateway;
        this.admin = gateway.admin();
        String namespaces = "/api/v1/namespaces";
        send("POST", namespaces, JSON, "{\"metadata\":{\"name\":\"t\"}}");
        String accounts = namespaces + "/t/serviceaccounts";
        send("POST", accounts, JSON, "{\"metadata\":{\"name\":\"default\"}}");
        send("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", JSON, WIDGETS);
        Polling.await("the CRD")
                .until(() -> gateway.get(admin, "/apis/example.com/v1").statusCode() == 200);
    }

    /**
     * Returns the last recorded status code. Unlike newer servers, 1.28 did not support initial
     * events for watches.
     */
    static int code(JsonNode row) {
        JsonNode codes = row.path("codes");
        boolean unknownToOld = row.path("query").asString("").contains("sendInitialEvents=true");
        return unknownToOld ? 200 : codes.path(codes.size() - 1).asInt();
    }

    /** A response. For a watch, it holds only the beginning. */
    record ReplayResponse(int code, String contentType, String body) {}

    ReplayResponse send(JsonNode row) throws Exception {
        String method = row.path("method").asString();
        String template = row.path("path").asString();
        int code = code(row);
        String name =
                template.endsWith("customresourcedefinitions/{name}")
                        ? "widgets.other.example.com"
                        : "o" + created++;
        String path = template.replace("{namespace}", NAMESPACE).replace("{name}", name);
        String collection = collection(path, name);
        boolean exists =
                code == 200 && template.contains("{name}")
                        || code == 409
                        || code == 415
                        || code == 422
                        || path.matches(".*/(eviction|token)");
        if (exists) {
            create(collection, name, row);
        }
        String type = row.path("Content-Type").asString("").replaceFirst(".*protobuf", JSON);
        String query = row.path("query").asString("");
        String uri = path + (query.isEmpty() ? "" : "?" + values(query, name, collection));
        var request = gateway.request(uri);
        if (row.has("Accept")) {
            request.header("Accept", row.path("Accept").asString());
        }
        if (!type.isEmpty()) {
            request.header("Content-Type", type);
        }
        if (row.path("conditional").asString("").equals("If-None-Match") && code == 304) {
            String accept = row.path("Accept").asString("*/*");
            var first = gateway.get(admin, path, "Accept", accept);
            request.header("If-None-Match", first.headers().firstValue("ETag").orElseThrow());
        }
        String body = body(row, collection, name, path);
        request.method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (query.contains("watch=true")) {
            var watch = admin.send(request.build(), BodyHandlers.ofInputStream());
            watch.body().close();
            return new ReplayResponse(watch.statusCode(), contentType(watch), "");
        }
        return toResponse(admin.send(request.build(), BodyHandlers.ofString()));
    }

    private static ReplayResponse toResponse(HttpResponse<String> response) {
        return new ReplayResponse(response.statusCode(), contentType(response), response.body());
    }

    private static String contentType(HttpResponse<?> response) {
        return response.headers().firstValue("Content-Type").orElse("");
    }

    /** Returns the path of the collection that contains the named object. */
    private static String collection(String path, String name) {
        int end = path.indexOf("/" + name);
        return end < 0 ? path : path.substring(0, end);
    }

    private static String resource(String collection) {
        return collection.substring(collection.lastIndexOf('/') + 1);
    }

    private ObjectNode sample(String collection, String name) {
        var object =
                samples.path(resource(collection)) instanceof ObjectNode known
                        ? known.deepCopy()
                        : Json.object();
        if (!collection.endsWith("accessreviews")) {
            object.putObject("metadata").put("name", name).putObject("annotations").put("y", "0");
        }
        return object;
    }

    /** Creates the object, as another field manager if the request is expected to conflict. */
    private void create(String collection, String name, JsonNode row) throws Exception {
        ObjectNode sample = sample(collection, name);
        boolean conflict = code(row) == 409;
        if (conflict) {
            Json.ensureObject(sample, "data").put("a", "of another manager");
        }
        String manager = "?fieldManager=" + (conflict ? "first" : "helm");
        send("POST", collection + manager, JSON, sample.toString());
    }

    private String values(String query, String name, String collection) throws Exception {
        String now = query.contains("{resourceVersion}") ? revision(collection) : "";
        return query.replace("{name}", name)
                .replace("{seconds}", "1")
                .replace("{duration}", "1s")
                .replace("{resourceVersion}", now)
                .replace("{hash}", query.startsWith("hash") ? documentHash(collection) : "0")
                .replace("{value}", "x")
                .replace("{uid}", "x")
                .replace("continue={token}&", "");
    }

    /** Looks up a document's hash in the OpenAPI index. */
    private String documentHash(String path) throws Exception {
        String document = path.replaceFirst("^/openapi/v3/", "");
        var index = Json.parse(gateway.get(admin, "/openapi/v3").body());
        return Json.text(index, "paths", document, "serverRelativeURL").replaceFirst(".*hash=", "");
    }

    private String revision(String collection) throws Exception {
        var list = Json.parse(gateway.get(admin, collection).body());
        return Json.text(list, "metadata", "resourceVersion");
    }

    /** Returns the recorded body if it is complete, otherwise an equivalent one. */
    private String body(JsonNode row, String collection, String name, String path)
            throws Exception {
        String recorded = row.path("body").asString("");
        return switch (row.path("method").asString()) {
            case "POST" ->
                    path.endsWith("/eviction")
                            ? recorded.replaceFirst(
                                    "\"name\":\"[^\"]*\",\"namespace\":\"[^\"]*\"",
                                    "\"name\":\"" + name + "\"")
                            : path.endsWith("/token") ? "{}" : sample(collection, name).toString();
            case "PUT" -> gateway.get(admin, path).body();
            case "PATCH" -> patch(row, recorded, collection, name);
            default -> recorded;
        };
    }

    private String patch(JsonNode row, String recorded, String collection, String name)
            throws Exception {
        if (row.path("Content-Type").asString().equals(APPLY)) {
            return applied(recorded, collection, name);
        }
        if (code(row) == 422) {
            return "{\"spec\":{\"selector\":{\"matchLabels\":{\"app\":\"other\"}}}}";
        }
        if (recorded.endsWith(" ...")) {
            return recorded.startsWith("[")
                    ? "[{\"op\":\"add\",\"path\":\"/spec/paused\",\"value\":true}]"
                    : "{\"metadata\":{\"annotations\":{\"x\":\"1\"}}}";
        }
        String revision = Json.text(object(collection, name), "metadata", "resourceVersion");
        return recorded.replace("{resourceVersion}", revision)
                .replaceFirst(
                        "\"name\":\"[^\"]*\",\"namespace\":\"[^\"]*\"", "\"name\":\"" + name + "\"")
                .replace("\"786\"", "\"" + revision + "\"")
                .replace("{time}", "2026-01-01T00:00:00.000000Z");
    }

    private JsonNode object(String collection, String name) throws Exception {
        return Json.parse(gateway.get(admin, collection + "/" + name).body());
    }

    private String applied(String recorded, String collection, String name) {
        ObjectNode object =
                recorded.endsWith(" ...")
                        ? sample(collection, name)
                        : Json.parseObject(recorded.getBytes(UTF_8));
        String group = collection.replaceFirst("^/apis?/", "").replaceFirst("/namespaces/.*", "");
        object.put("apiVersion", group.replaceFirst("/" + resource(collection) + "$", ""));
        object.put("kind", kind(collection));
        Json.ensureObject(object, "metadata").put("name", name).remove("namespace");
        return object.toString();
    }

    private static String kind(String collection) {
        return switch (resource(collection)) {
            case "configmaps" -> "ConfigMap";
            case "serviceaccounts" -> "ServiceAccount";
            case "services" -> "Service";
            case "deployments" -> "Deployment";
            case "jobs" -> "Job";
            case "widgets" -> "Widget";
            case "customresourcedefinitions" -> "CustomResourceDefinition";
            default -> throw new IllegalArgumentException("no kind for " + collection);
        };
    }

    private void send(String method, String path, String type, String body)
            throws IOException, InterruptedException {
        var request =
                gateway.request(path)
                        .header("Content-Type", type)
                        .method(method, BodyPublishers.ofString(body));
        var replayResponse = admin.send(request.build(), BodyHandlers.ofString());
        if (replayResponse.statusCode() != 201) {
            throw new AssertionError("not created: " + replayResponse.body());
        }
    }
}
