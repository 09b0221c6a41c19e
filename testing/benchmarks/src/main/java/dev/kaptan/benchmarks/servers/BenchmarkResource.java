package dev.kaptan.benchmarks.servers;

import java.io.IOException;

/** A resource whose 1.5 KB objects the benchmark requests, in the {@code default} namespace. */
enum BenchmarkResource {
    CONFIG_MAPS("ConfigMaps", "/api", "v1", "ConfigMap", "configmaps", "data"),
    CUSTOM("custom objects", "/apis", "benchmark.kaptan.dev/v1", "Thing", "things", "spec");

    private static final String PAYLOAD = "x".repeat(1400);
    private static final String CRD =
            """
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
            "metadata":{"name":"things.benchmark.kaptan.dev"},
            "spec":{"group":"benchmark.kaptan.dev","scope":"Namespaced",
            "names":{"plural":"things","singular":"thing","kind":"Thing","listKind":"ThingList"},
            "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":
            {"type":"object","properties":{"spec":{"type":"object","properties":{
            "filling":{"type":"string"},"value":{"type":"string"}}}}}}}]}}
            """;

    private final String title;
    private final String path;
    private final String head;
    private final String content;

    BenchmarkResource(
            String title, String root, String version, String kind, String plural, String content) {
        this.title = title;
        this.path = root + "/" + version + "/namespaces/default/" + plural;
        this.head = "{\"apiVersion\":\"" + version + "\",\"kind\":\"" + kind + "\",";
        this.content = "\"" + content + "\":{";
    }

    /** Creates the CRD, if this is the custom resource, and waits until the resource is served. */
    void install(ApiServerEndpoint server) throws IOException, InterruptedException {
        if (this == CUSTOM) {
            try (var connection = server.connect()) {
                var definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
                connection.send("POST", definitions, "application/json", CRD);
            }
        }
        server.await(path);
    }

    String title() {
        return title;
    }

    /** Returns the collection path. */
    String path() {
        return path;
    }

    void create(RawHttpConnection connection, String name) throws IOException {
        connection.send("POST", path, "application/json", object(name, "created"));
    }

    void get(RawHttpConnection connection, String name) throws IOException {
        connection.get(path + "/" + name);
    }

    void patch(RawHttpConnection connection, String name, String value) throws IOException {
        String patch = "{" + content + "\"value\":\"" + value + "\"}}";
        connection.send("PATCH", path + "/" + name, "application/merge-patch+json", patch);
    }

    void apply(RawHttpConnection connection, String name) throws IOException {
        connection.send(
                "PATCH",
                path + "/" + name + "?fieldManager=applier&force=true",
                "application/apply-patch+yaml",
                object(name, "applied"));
    }

    private String object(String name, String value) {
        return head
                + ("\"metadata\":{\"name\":\"" + name + "\"},")
                + (content + "\"filling\":\"" + PAYLOAD + "\",\"value\":\"" + value + "\"}}");
    }
}
