package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.Locale;

/** A CustomResourceDefinition in a group of the test's own, until it is closed. */
final class CrdFixture implements AutoCloseable {

    static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    /** A schema without any rule. */
    static final String ANYTHING =
            "{\"type\": \"object\", \"x-kubernetes-preserve-unknown-fields\": true}";

    private final ClusterFixture cluster;
    private final String group;
    private final String kind;

    private CrdFixture(ClusterFixture cluster, String group, String kind) {
        this.cluster = cluster;
        this.group = group;
        this.kind = kind;
    }

    /** Defines {@code Test} with versions that have this schema, and waits until it is served. */
    static CrdFixture define(ClusterFixture cluster, String schema, String... versions)
            throws InterruptedException {
        return defineNamed(cluster, "example.com", "Test", schema, versions);
    }

    /**
     * Defines a kind.
     *
     * @param domain that the group belongs to
     */
    static CrdFixture defineNamed(
            ClusterFixture cluster, String domain, String name, String schema, String... versions)
            throws InterruptedException {
        var kind = new CrdFixture(cluster, cluster.namespace() + "." + domain, name);
        cluster.post(
                        DEFINITIONS,
                        """
                        {"metadata": {"name": "%4$s.%1$s", "labels": {"conformance": "%2$s"}},
                         "spec": {"group": "%1$s", "scope": "Namespaced",
                          "names": {"plural": "%4$s", "kind": "%5$s"}, "versions": %3$s}}
                        """
                                .formatted(
                                        kind.group,
                                        cluster.namespace(),
                                        versions(schema, versions),
                                        kind.plural(),
                                        name))
                .ok();
        ClusterFixture.await(
                "the definition is established",
                () -> cluster.get(kind.path(versions[0])).code() == 200);
        return kind;
    }

    /** Versions with one schema, of which the first is stored. */
    static String versions(String schema, String... versions) {
        var text = new StringBuilder();
        for (String version : versions) {
            text.append(text.isEmpty() ? "[" : ",")
                    .append(
                            """
                            {"name": "%s", "served": true, "storage": %s,
                             "schema": {"openAPIV3Schema": %s}}
                            """
                                    .formatted(version, version.equals(versions[0]), schema));
        }
        return text.append("]").toString();
    }

    String group() {
        return group;
    }

    private String plural() {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    /** The path of the definition. */
    String definition() {
        return DEFINITIONS + "/" + plural() + "." + group;
    }

    /** The path of the objects in the test's namespace. */
    String path(String version) {
        return "/apis/%s/%s/namespaces/%s/%s"
                .formatted(group, version, cluster.namespace(), plural());
    }

    /** An object with these fields beside its name. */
    String object(String version, String name, String fields) {
        return "{\"apiVersion\": \"%s/%s\", \"kind\": \"%s\", \"metadata\": {\"name\": \"%s\"}%s}"
                .formatted(group, version, kind, name, fields.isEmpty() ? "" : ", " + fields);
    }

    /** The schema that the server publishes for a version; missing where there is none. */
    JsonNode published(String version) {
        ApiReply answer = cluster.get("/openapi/v3/apis/" + group + "/" + version);
        for (JsonNode schema : answer.body().at("/components/schemas")) {
            if (schema.at("/x-kubernetes-group-version-kind/0/kind").asString().equals(kind)) {
                return schema;
            }
        }
        return JsonTrees.object().path("none");
    }

    /** The same in Swagger 2.0, which older clients read. */
    JsonNode publishedInSwagger(String version) {
        for (JsonNode schema : cluster.get("/openapi/v2").ok().path("definitions")) {
            JsonNode type = schema.at("/x-kubernetes-group-version-kind/0");
            if (type.path("group").asString("").equals(group)
                    && type.path("version").asString("").equals(version)
                    && type.path("kind").asString("").equals(kind)) {
                return schema;
            }
        }
        return JsonTrees.object().path("none");
    }

    /** Deletes it with all objects, for which the webhook that converts them must still answer. */
    void remove() throws InterruptedException {
        cluster.delete(definition()).ok();
        ClusterFixture.await("the definition is gone", () -> cluster.get(definition()).code() == 404);
    }

    @Override
    public void close() {
        cluster.delete(definition());
    }
}
