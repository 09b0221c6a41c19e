package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;

import java.util.ArrayList;
import java.util.List;

/**
 * Objects whose references would direct a component to a URL other than that of the named object.
 * The components must report them and continue, and none may be garbage collected.
 */
final class PathInjectionObjects {

    private static final String CORE = "/api/v1/namespaces/loud/";
    private static final String BUDGETS = "/apis/policy/v1/namespaces/loud/poddisruptionbudgets";
    private static final List<String> OWNERS =
            List.of("target/status", "target/log", "..", "target%2Flog");

    private final NoisyTenant loud;
    private final List<String> created = new ArrayList<>();

    PathInjectionObjects(NoisyTenant loud) {
        this.loud = loud;
    }

    void create() throws Exception {
        loud.await(CORE + "serviceaccounts/default", "\"uid\"");
        pod("target", "", "");
        loud.await(CORE + "pods/target", "\"phase\":\"Running\"");
        for (int i = 0; i < OWNERS.size(); i++) {
            create(
                    CORE + "configmaps",
                    "owned-" + i,
                    owner("v1", "Pod", OWNERS.get(i), "gone-" + i),
                    "\"data\": {}");
        }
        create(CORE + "secrets", "present", "", "\"data\": {}");
        pod("secret", "", volume("\"secret\": {\"secretName\": \"present?a=b\"}"));
        pod(
                "optional",
                "",
                volume("\"secret\": {\"secretName\": \"a/b\", \"optional\": true}")
                        + "\"imagePullSecrets\": [{\"name\": \"../b\"}],");
        String node = Json.text(Json.parse(get(CORE + "pods/target")), "spec", "nodeName");
        pod(
                "claim",
                "",
                volume("\"persistentVolumeClaim\": {\"claimName\": \"copy/status\"}")
                        + "\"nodeName\": \""
                        + node
                        + "\",");
        create(
                CORE + "persistentvolumeclaims",
                "copy",
                "",
                """
                "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}},
                  "dataSource": {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": "a/status"}}
                """);
        pod("consumer", "", volume("\"persistentVolumeClaim\": {\"claimName\": \"copy\"}"));
        pod("budgeted", owner("apps/..", "Scaled", "a", "gone"), "");
        create(
                BUDGETS,
                "budget",
                "",
                "\"spec\": {\"maxUnavailable\": 1, \"selector\": {\"matchLabels\": {\"app\":"
                        + " \"budgeted\"}}}");
    }

    void assertReported() throws Exception {
        for (int i = 0; i < OWNERS.size(); i++) {
            awaitEvent("owned-" + i, "OwnerRefInvalidName");
        }
        awaitEvent("secret", "present?a=b\\\" not found");
        awaitEvent("claim", "invalid resource name");
        awaitEvent("copy", "invalid resource name");
        loud.await(BUDGETS + "/budget", "\"currentHealthy\":1");
        loud.await(CORE + "pods/optional", "\"phase\":\"Running\"");
        for (String path : created) {
            assertThat(get(path)).as(path).contains("\"uid\"").doesNotContain("deletionTimestamp");
        }
    }

    void delete() throws Exception {
        for (String path : created) {
            loud.send("DELETE", path, NoisyNeighborScenario.JSON, "");
        }
    }

    private void awaitEvent(String object, String text) throws Exception {
        loud.await(CORE + "events?fieldSelector=involvedObject.name=" + object, text);
    }

    private String get(String path) throws Exception {
        return loud.send("GET", path, NoisyNeighborScenario.JSON, "").text();
    }

    private static String owner(String apiVersion, String kind, String name, String uid) {
        return """
        , "ownerReferences": [{"apiVersion": "%s", "kind": "%s", "name": "%s", "uid": "%s", "controller": true}]
        """
                .formatted(apiVersion, kind, name, uid);
    }

    private static String volume(String source) {
        return "\"volumes\": [{\"name\": \"v\", " + source + "}],";
    }

    private void pod(String name, String metadata, String spec) throws Exception {
        String mounts = spec.isEmpty() ? "" : "{\"name\": \"v\", \"mountPath\": \"/v\"}";
        create(
                CORE + "pods",
                name,
                ", \"labels\": {\"app\": \"" + name + "\"}" + metadata,
                """
                "spec": {%s "terminationGracePeriodSeconds": 0, "containers": [
                  {"name": "c", "image": "busybox:1.36", "args": ["sleep", "9999"], "volumeMounts": [%s]}]}
                """
                        .formatted(spec, mounts));
    }

    private void create(String collection, String name, String metadata, String rest)
            throws Exception {
        var response =
                loud.create(
                        collection,
                        "{\"metadata\": {\"name\": \"%s\"%s}, %s}".formatted(name, metadata, rest));
        assertThat(response.code()).as(response.text()).isEqualTo(201);
        created.add(collection + "/" + name);
    }
}
