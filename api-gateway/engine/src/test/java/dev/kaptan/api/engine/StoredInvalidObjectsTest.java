package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** An object that was stored before a validation rule existed stays usable. */
class StoredInvalidObjectsTest {
    private static final KeyValueStore STORE = new InMemoryKeyValueStore(Clock.systemUTC());
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer(KubernetesRelease.DEFAULT, STORE);
        server.post(
                "/api/v1/namespaces/default/serviceaccounts",
                "{\"metadata\": {\"name\": \"default\"}}");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static List<Arguments> faults() throws IOException {
        var faults = new ArrayList<Arguments>();
        try (var file =
                StoredInvalidObjectsTest.class.getResourceAsStream("stored-invalid-objects.yaml")) {
            for (JsonNode kind : Yaml.parse(file.readAllBytes())) {
                kind.required("faults")
                        .forEachEntry((field, patch) ->
                                faults.add(
                                        Arguments.of(
                                                Json.text(kind, "path"),
                                                field,
                                                kind.get("object"),
                                                patch)));
            }
        }
        return faults;
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("faults")
    void itIsRejectedWhenNewButCanBeReadUpdatedAndDeleted(
            String collection, String field, ObjectNode valid, ObjectNode fault) {
        String name = "old-" + NAMES.incrementAndGet() + Json.text(fault, "metadata", "name");
        String path = collection + "/" + name;
        ObjectNode object = valid.deepCopy();
        object.withObject("metadata").put("name", name).putArray("finalizers").add("example.com/a");
        ObjectNode patch = fault.deepCopy().without("metadata");
        boolean isOfStatus = fault.has("status");
        var invalid =
                TestServer.call(
                        "POST", collection, MergePatch.apply(object.deepCopy(), patch).toString());
        if (!isOfStatus) {
            assertRejected(invalid, field);
        }
        object.withObject("metadata").put("name", isOfStatus ? name : "valid-" + NAMES.get());
        server.post(collection, object.toString());
        if (isOfStatus) {
            assertRejected(
                    TestServer.call("PATCH", path + "/status", patch.toString())
                            .typed("application/merge-patch+json"),
                    field);
        }
        store(Json.text(object, "metadata", "name"), name, patch);

        assertThat(server.put(path, server.get(path)).at("/metadata/name").asString())
                .isEqualTo(name);
        String label = "{\"metadata\": {\"labels\": {\"a\": \"%s\"}}}";
        assertThat(server.merge(path, label.formatted("b")).at("/metadata/labels/a").asString())
                .isEqualTo("b");
        if (isOfStatus) {
            assertThat(server.merge(path + "/status", label.formatted("c")).has("status")).isTrue();
        }
        server.delete(path);
        server.merge(path, "{\"metadata\": {\"finalizers\": null}}");
        assertThat(server.failure(TestServer.call("GET", path, "")).status().code()).isEqualTo(404);
    }

    @Test
    void aPodThatWasStoredWithoutADefaultCanBeUpdated() {
        var spec =
                Json.parseObject(
                        """
                        {"spec": {"volumes": [{"name": "v", "emptyDir": {}}], "containers": [{"name": "c", "image": "i",
                          "env": [{"name": "A", "valueFrom": {"fileKeyRef": {"volumeName": "v", "path": "p", "key": "K"}}}]}]}}
                        """
                                .getBytes(UTF_8));
        var path = "/api/v1/namespaces/default/pods";
        var selector = "/spec/containers/0/env/0/valueFrom/fileKeyRef";
        spec.withObject("metadata").put("name", "env-file");
        var created = (ObjectNode) server.post(path, spec.toString());
        assertThat(created.withObject(selector).remove("optional").toString()).isEqualTo("false");
        store("env-file", "env-file", created.retain("spec"));
        assertThat(server.get(path + "/env-file").at(selector).has("optional")).isFalse();

        var updated =
                server.merge(path + "/env-file", "{\"metadata\": {\"labels\": {\"a\": \"b\"}}}");

        assertThat(updated.at("/metadata/generation").asInt()).isOne();
        assertThat(updated.at(selector + "/optional").toString()).isEqualTo("false");
    }

    private static void assertRejected(TestServer.Call write, String field) {
        assertThat(server.failure(write).getMessage()).contains(field + ": ");
    }

    /** Stores the patched object under a name, past validation. */
    private static void store(String validName, String name, ObjectNode patch) {
        var entry =
                STORE.list("/registry/", null, Integer.MAX_VALUE, 0).entries().stream()
                        .filter(each -> each.key().endsWith("/" + validName))
                        .findFirst()
                        .orElseThrow();
        var object = (ObjectNode) MergePatch.apply(Json.parse(entry.value()), patch);
        object.withObject("metadata").put("name", name);
        assertThat(
                        STORE.put(
                                entry.key().replace(validName, name),
                                object.toString().getBytes(UTF_8),
                                name.equals(validName) ? entry.modRevision() : 0))
                .isInstanceOf(KeyValueStore.WriteOutcome.Done.class);
    }
}
