package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.Locale;

/** A CustomResourceDefinition in a test-specific group, deleted on close. */
final class CrdFixture implements AutoCloseable {

    static final String CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    /** A schema that accepts any fields. */
    static final String PERMISSIVE_SCHEMA =
            "{\"type\": \"object\", \"x-kubernetes-preserve-unknown-fields\": true}";

    private final ClusterFixture cluster;
    private final String group;
    private final String kind;

    private CrdFixture(ClusterFixture cluster, String group, String kind) {
        this.cluster = cluster;
        this.group = group;
        this.kind = kind;
    }

    /**
     * Creates a CRD for the kind {@code Test}, with one schema for all versions, and waits until it
     * is served.
     */
    static CrdFixture define(ClusterFixture cluster, String schema, String... versions)
            throws InterruptedException {
        return defineNamed(cluster, "example.com", "Test", schema, versions);
    }

    /** Like {@link #define}, with the given kind name and API group domain. */
    static CrdFixture defineNamed(
            ClusterFixture cluster, String domain, String name, String schema, String... versions)
            throws InterruptedException {
        var kind = new CrdFixture(cluster, cluster.namespace() + "." + domain, name);
        cluster.post(
                        CRDS_PATH,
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

    /** Returns the JSON of a CRD's {@code spec.versions}. The first is the storage version. */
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

    /** Returns the path of the CRD. */
    String crdPath() {
        return CRDS_PATH + "/" + plural() + "." + group;
    }

    /** Returns the collection path in the test's namespace. */
    String path(String version) {
        return "/apis/%s/%s/namespaces/%s/%s"
                .formatted(group, version, cluster.namespace(), plural());
    }

    /** Returns the JSON of a custom resource with the given name and top-level fields. */
    String object(String version, String name, String fields) {
        return "{\"apiVersion\": \"%s/%s\", \"kind\": \"%s\", \"metadata\": {\"name\": \"%s\"}%s}"
                .formatted(group, version, kind, name, fields.isEmpty() ? "" : ", " + fields);
    }

    /** Returns the OpenAPI v3 schema published for a version, or Jackson's MissingNode. */
    JsonNode published(String version) {
        ApiReply apiReply = cluster.get("/openapi/v3/apis/" + group + "/" + version);
        for (JsonNode schema : apiReply.body().at("/components/schemas")) {
            if (schema.at("/x-kubernetes-group-version-kind/0/kind").asString().equals(kind)) {
                return schema;
            }
        }
        return JsonTrees.object().path("none");
    }

    /** Returns the schema published in OpenAPI v2, which older clients read. */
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

    /** Deletes the CRD and all its objects. The conversion webhook must still be running. */
    void remove() throws InterruptedException {
        cluster.delete(crdPath()).ok();
        ClusterFixture.await("the definition is gone", () -> cluster.get(crdPath()).code() == 404);
    }

    @Override
    public void close() {
        cluster.delete(crdPath());
    }
}
