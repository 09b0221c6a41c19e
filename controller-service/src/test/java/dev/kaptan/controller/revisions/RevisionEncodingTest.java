package dev.kaptan.controller.revisions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.GoJson;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.controller.daemonset.DaemonSetController;
import dev.kaptan.controller.simulation.SimulatedCluster;
import dev.kaptan.controller.statefulset.StatefulSetController;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;

/** kubectl and upstream's controllers match a revision by comparing its bytes with their own. */
class RevisionEncodingTest {

    private static final String APPS = "/apis/apps/v1/namespaces/default/";

    private static final String SET =
            """
            apiVersion: apps/v1
            kind: %s
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {tier: "", app: web}, annotations: {z: é, a: b}}
                spec:
                  volumes: [{name: v, emptyDir: {}}, {name: p, projected: {}}]
                  terminationGracePeriodSeconds: 0
                  containers:
                  - name: c
                    image: %s
                    command: [sh, -c, "a && b > c < d"]
                    resources: {limits: {memory: 1Gi, cpu: 500m}}
                    readinessProbe: {httpGet: {port: 80}}
                  - {name: d, image: busybox}
            """;

    @ParameterizedTest
    @CsvSource({"DaemonSet, daemonsets", "StatefulSet, statefulsets"})
    void theDataOfARevisionIsThePatchAsGoWritesIt(String kind, String resource) throws Exception {
        try (var cluster =
                new SimulatedCluster(
                        Instant.parse("2026-01-01T00:00:00Z"),
                        DaemonSetController::new,
                        StatefulSetController::new)) {
            // The third template is the first again, so its revision is updated.
            int revision = 0;
            for (var image : new String[] {"one", "two", "one"}) {
                cluster.client
                        .resource(SET.formatted(kind, image))
                        .inNamespace("default")
                        .serverSideApply();
                var number = "\"revision\":" + ++revision;
                var listed =
                        cluster.eventually(
                                "revision " + revision,
                                () -> cluster.client.raw(APPS + "controllerrevisions"),
                                list -> list.contains(number));

                assertThat(listed)
                        .contains(
                                "\"data\":" + patchOf(cluster.client.raw(APPS + resource + "/web")))
                        .contains(
                                "{\"spec\":{\"template\":{\"$patch\":\"replace\",\"metadata\":{\"annotations\":{\"a\"")
                        .contains("a \\u0026\\u0026 b \\u003e c \\u003c d");
            }
        }
    }

    private static String patchOf(String set) {
        var patch = Json.object();
        Json.ensureObject(patch, "spec")
                .set(
                        "template",
                        Json.objectAt(Json.parse(set), "spec", "template")
                                .put("$patch", "replace"));
        return GoJson.of(patch);
    }
}
