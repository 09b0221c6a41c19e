package dev.kaptan.benchmarks.servers;

import java.io.IOException;

/** A kind whose objects of 1.5 KB the servers are asked for, in the namespace {@code default}. */
enum BenchmarkResource {
    CONFIG_MAPS("ConfigMaps", "/api", "v1", "ConfigMap", "configmaps", "data"),
    CUSTOM("custom objects", "/apis", "benchmark.kaptan.dev/v1", "Thing", "things", "spec");

    private static final String FILLING = "x".repeat(1400);
    private static final String DEFINITION =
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

    BenchmarkResource(String title, String root, String version, String kind, String plural, String content) {
        this.title = title;
        this.path = root + "/" + version + "/namespaces/default/" + plural;
        this.head = "{\"apiVersion\":\"" + version + "\",\"kind\":\"" + kind + "\",";
        this.content = "\"" + content + "\":{";
    }

    /** Returns when a new server serves the kind. */
    void define(ApiServerEndpoint server) throws IOException, InterruptedException {
        if (this == CUSTOM) {
            try (var connection = server.connect()) {
                var definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
                connection.send("POST", definitions, "application/json", DEFINITION);
            }
        }
        server.await(path);
    }

    String title() {
        return title;
    }

    /** The path of the collection. */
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
                + (content + "\"filling\":\"" + FILLING + "\",\"value\":\"" + value + "\"}}");
    }
}
