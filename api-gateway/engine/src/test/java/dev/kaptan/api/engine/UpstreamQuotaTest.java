package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quota.ResourceAmounts;
import dev.kaptan.api.model.status.ApiException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares quota rejections and charges with upstream. */
class UpstreamQuotaTest {
    private final TestServer cluster = new TestServer();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> rows() throws IOException {
        cluster.post(
                "/apis/storage.k8s.io/v1/storageclasses",
                "{\"metadata\":{\"name\":\"elastic\"},\"provisioner\":\"p\",\"allowVolumeExpansion\":true}");
        try (var in = getClass().getResourceAsStream("/upstream/quota-check.json")) {
            var rows = Json.objectsAt(Json.parseObject(in.readAllBytes()), "cases");
            return IntStream.range(0, rows.size())
                    .mapToObj(i ->
                            DynamicTest.dynamicTest(
                                    Json.text(rows.get(i), "title"),
                                    () -> check(rows.get(i), "n" + i)));
        }
    }

    private void check(ObjectNode row, String namespace) {
        cluster.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"%s\"}}".formatted(namespace));
        String root = "/api/v1/namespaces/" + namespace + "/";
        cluster.post(root + "serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
        String objects = root + Json.text(row, "kind").toLowerCase(Locale.ROOT) + "s";
        boolean update = row.has("old");
        if (update) {
            cluster.post(objects, complete((ObjectNode) row.path("old")).toString());
            if (objects.endsWith("claims")) {
                cluster.merge(objects + "/o/status", "{\"status\":{\"phase\":\"Bound\"}}");
            }
        }
        quota(row, root + "resourcequotas");
        ObjectNode object = complete((ObjectNode) row.path("object"));
        var request =
                update
                        ? call("PATCH", objects + "/o", object.toString())
                                .typed("application/merge-patch+json")
                        : call("POST", objects, object.toString());
        if (row.has("error")) {
            ApiException rejection = cluster.failure(request);
            assertThat(rejection.status().message()).isEqualTo(Json.text(row, "error"));
            assertThat(rejection.code()).isEqualTo(403);
        } else {
            cluster.send(request);
        }
        var used = Json.at(cluster.get(root + "resourcequotas/q"), "status", "used");
        assertThat(ResourceAmounts.of(used))
                .hasToString(
                        ResourceAmounts.of(row.path(row.has("error") ? "used" : "usedAfter"))
                                .toString());
    }

    private void quota(ObjectNode row, String quotas) {
        ObjectNode quota = Json.object();
        Json.ensureObject(quota, "metadata").put("name", "q");
        Json.ensureObject(quota, "spec").set("hard", row.path("hard"));
        ObjectNode created = cluster.post(quotas, quota.toString());
        ObjectNode status = Json.ensureObject(created, "status");
        status.set("hard", row.path("hard"));
        status.set("used", row.path("used"));
        cluster.put(quotas + "/q/status", created);
        cluster.get(quotas);
    }

    /** Adds the fields that the server requires and that quotas ignore. */
    private static ObjectNode complete(ObjectNode object) {
        ObjectNode metadata = Json.ensureObject(object, "metadata");
        metadata.put("name", "o").remove("resourceVersion");
        for (String list : List.of("containers", "initContainers")) {
            Json.objectsAt(object, "spec", list).forEach(each -> each.put("image", "i"));
        }
        for (ObjectNode port : Json.objectsAt(object, "spec", "ports")) {
            port.put("name", "p" + port.path("port").asInt());
        }
        ObjectNode spec = Json.objectAt(object, "spec");
        if (spec != null && Json.at(spec, "resources", "requests").has("storage")) {
            spec.putArray("accessModes").add("ReadWriteOnce");
            if (!spec.has("storageClassName")) {
                spec.put("storageClassName", "elastic");
            }
        }
        return object;
    }
}
