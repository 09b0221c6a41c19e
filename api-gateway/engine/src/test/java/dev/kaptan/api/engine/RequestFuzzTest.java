package dev.kaptan.api.engine;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Whatever a client sends, it is told what is wrong with it, or it gets back what it wrote. {@code
 * -Dkaptan.fuzz.seconds=600} goes on for longer, {@code -Dkaptan.fuzz.seed=N} repeats a run.
 */
class RequestFuzzTest {

    private static final long SHORT = 3;
    private static final long SECONDS = Long.getLong("kaptan.fuzz.seconds", SHORT);

    /** The same for every build: what a new one finds must not stop somebody else's work. */
    private static final long SEED =
            Long.getLong(
                    "kaptan.fuzz.seed", SECONDS == SHORT ? 1 : new SplittableRandom().nextLong());

    /** For each of {@link #SECONDS}. */
    private static final int SUBRESOURCE_ROUNDS = 300;

    private static final long SLOW_NANOS = 10_000_000_000L;

    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

    /** Upstream answers applied configurations with unknown fields by a 500, too. */
    private static final String UNTYPED = "failed to create typed patch object";

    private static final List<String> PATCHES =
            List.of(
                    "application/merge-patch+json",
                    "application/strategic-merge-patch+json",
                    "application/apply-patch+yaml");

    private static final List<String> SELECTORS =
            List.of(
                    "labelSelector=app in (a,b),!c,d!=e",
                    "labelSelector=app=a",
                    "fieldSelector=metadata.name=seed,metadata.namespace!=b",
                    "limit=2&continue=eyJ2IjoibWV0YS5rOHMuaW8vdjEiLCJydiI6MSwic3RhcnQiOiJhIn0",
                    "resourceVersion=1&resourceVersionMatch=NotOlderThan",
                    "resourceVersion=0&timeoutSeconds=1");

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final InputMutator damage = new InputMutator(random);

    @Test
    @Timeout(1200)
    void answersWhateverItIsSent() throws IOException {
        long end = System.nanoTime() + SECONDS * 1_000_000_000L;
        JsonNode corpus;
        try (var file = RequestFuzzTest.class.getResourceAsStream("fuzz/objects.json")) {
            corpus = Json.parse(file.readAllBytes());
        }
        try (var cluster = new TestServer()) {
            var definitions = new TestCrds(cluster);
            definitions.serve(TestCrds.definition("crontabs"));
            // The server writes this one by itself, which must not look like a refusal's write.
            definitions.awaitCode(
                    "/apis/apiregistration.k8s.io/v1/apiservices/v1.example.com", 200);
            corpus.forEach(entry -> ensure(cluster, entry));
            for (int round = 0; System.nanoTime() < end; round++) {
                var entry = (ObjectNode) corpus.get(random.nextInt(corpus.size()));
                round(cluster, entry, "seed %d, round %d".formatted(SEED, round));
            }
        }
    }

    /** Dry runs, so that each round finds the objects as they were. */
    @Test
    void subresourcesAnswerWhateverTheyAreSent() throws IOException {
        JsonNode corpus;
        try (var file = RequestFuzzTest.class.getResourceAsStream("fuzz/subresources.json")) {
            corpus = Json.parse(file.readAllBytes());
        }
        try (var cluster = new TestServer()) {
            corpus.path("objects").forEach(entry -> ensure(cluster, entry));
            List<ObjectNode> requests = Json.objectsAt(corpus, "requests");
            for (int round = 0; round < SECONDS * SUBRESOURCE_ROUNDS; round++) {
                subresource(
                        cluster, damage.pick(requests), "seed %d, round %d".formatted(SEED, round));
            }
        }
    }

    private void subresource(TestServer cluster, JsonNode request, String about) {
        String method = request.path("method").asString();
        String type = method.equals("PATCH") ? damage.pick(PATCHES) : bodyType();
        String path = request.path("path").asString() + "?dryRun=All&fieldManager=fuzz";
        send(cluster, method, path, type, damage.bytes(damage.tree(request.path("body"))), about);
    }

    /** The object of an entry, created where it is missing. */
    private static JsonNode ensure(TestServer cluster, JsonNode entry) {
        String collection = entry.path("collection").asString();
        JsonNode object = entry.path("object");
        if (entry.path("dryRun").asBoolean()) {
            return object;
        }
        try {
            return cluster.get(collection + "/seed");
        } catch (ApiException missing) {
            return cluster.post(collection, object.toString());
        }
    }

    private void round(TestServer cluster, ObjectNode entry, String about) throws IOException {
        JsonNode before = ensure(cluster, entry);
        boolean dryRun = entry.path("dryRun").asBoolean();
        String collection = entry.path("collection").asString();
        String object = collection + "/seed";
        switch (dryRun ? 0 : random.nextInt(9)) {
            case 0 -> {
                var fresh = (ObjectNode) damage.tree(entry.path("object"));
                if (!dryRun && fresh.path("metadata") instanceof ObjectNode metadata) {
                    metadata.put("name", "new");
                }
                String query = dryRun ? "?dryRun=All" : "";
                send(cluster, "POST", collection + query, bodyType(), damage.bytes(fresh), about);
                if (!dryRun) {
                    remove(cluster, collection + "/new");
                }
            }
            case 1 ->
                    send(
                            cluster,
                            "PUT",
                            object,
                            bodyType(),
                            damage.bytes(damage.tree(before)),
                            about);
            case 2, 3, 4 -> patch(cluster, object, before, about);
            case 5 -> {
                byte[] operations = damage.bytes(operations(before));
                send(cluster, "PATCH", object, "application/json-patch+json", operations, about);
            }
            case 6 -> read(cluster, collection, about);
            case 7 -> {
                byte[] body = damage.binary(protobuf(cluster, object, before));
                send(cluster, "PUT", object, PROTOBUF, body, about);
            }
            default -> {
                var options =
                        Json.parse(
                                "{\"propagationPolicy\": \"Orphan\", \"gracePeriodSeconds\": 0,"
                                        + " \"preconditions\": {\"uid\": \"a\"}, \"dryRun\":"
                                        + " [\"All\"]}");
                byte[] body = damage.bytes(damage.tree(options));
                send(cluster, "DELETE", object, "application/json", body, about);
            }
        }
    }

    /** As client-go's components send it; custom objects have no such form. */
    private static byte[] protobuf(TestServer cluster, String object, JsonNode before)
            throws IOException {
        var bytes = new ByteArrayOutputStream();
        try {
            var call = TestServer.call("GET", object, "").accepting(PROTOBUF);
            ((ApiResponse.Document) cluster.send(call)).content().writeTo(bytes);
        } catch (ApiException notAcceptable) {
            assertThat(notAcceptable.code()).isEqualTo(406);
            return Json.bytes(before);
        }
        return bytes.toByteArray();
    }

    private String bodyType() {
        return random.nextInt(4) == 0 ? "application/yaml" : "application/json";
    }

    private static void remove(TestServer cluster, String path) {
        try {
            cluster.delete(path);
        } catch (ApiException missing) {
            assertThat(missing.code()).isEqualTo(404);
        }
    }

    private void patch(TestServer cluster, String object, JsonNode before, String about) {
        String type = damage.pick(PATCHES);
        var change = (ObjectNode) damage.tree(before);
        if (random.nextBoolean() && change.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("resourceVersion");
            metadata.remove("managedFields");
        }
        String query = type.contains("apply") ? "?fieldManager=fuzz&force=true" : "";
        send(cluster, "PATCH", object + query, type, damage.bytes(change), about);
    }

    /** A few operations on places that exist, damaged. */
    private JsonNode operations(JsonNode object) {
        ArrayNode operations = Json.array();
        for (int i = random.nextInt(4); i >= 0; i--) {
            operations
                    .addObject()
                    .put(
                            "op",
                            damage.pick(
                                    List.of("add", "remove", "replace", "move", "copy", "test")))
                    .put("path", pointer(object))
                    .put("from", pointer(object))
                    .set("value", damage.tree(object.path("spec")));
        }
        return damage.tree(operations);
    }

    private String pointer(JsonNode object) {
        var text = new StringBuilder();
        JsonNode place = object;
        while (place.isContainer() && !place.isEmpty() && random.nextInt(5) > 0) {
            if (place.isArray()) {
                int index = random.nextInt(place.size());
                text.append('/').append(index);
                place = place.get(index);
            } else {
                String name = damage.pick(List.copyOf(place.propertyNames()));
                text.append('/').append(name.replace("~", "~0").replace("/", "~1"));
                place = place.path(name);
            }
        }
        return text.toString();
    }

    private void read(TestServer cluster, String collection, String about) {
        var query = new StringBuilder();
        for (String part : damage.pick(SELECTORS).split("&")) {
            String[] pair = part.split("=", 2);
            query.append(query.isEmpty() ? "?" : "&")
                    .append(pair[0])
                    .append('=')
                    .append(URLEncoder.encode(damage.text(pair[1]), UTF_8));
        }
        send(cluster, "GET", collection + query, "", new byte[0], about);
    }

    private void send(
            TestServer cluster,
            String method,
            String path,
            String type,
            byte[] body,
            String about) {
        String what =
                "%s: %s %s %s %s"
                        .formatted(
                                about,
                                method,
                                path,
                                type,
                                new String(body, 0, Math.min(body.length, 5000), UTF_8));
        Object state = state(cluster, path);
        long start = System.nanoTime();
        ApiResponse answer;
        try {
            var call = new Call(method, path, type, "application/json", "", TestServer.ADMIN);
            answer = cluster.send(call, body);
        } catch (ApiException refused) {
            if (!refused.getMessage().startsWith(UNTYPED)) {
                assertThat(refused.code()).as(what).isBetween(400, 499);
            }
            assertThat(refused.getMessage()).as(what).isNotBlank();
            assertThat(state(cluster, path)).as(what).isEqualTo(state);
            return;
        } catch (RuntimeException | StackOverflowError e) {
            throw new AssertionError(what, e);
        } finally {
            assertThat(System.nanoTime() - start).as(what).isLessThan(SLOW_NANOS);
        }
        if (!method.equals("GET") && !method.equals("DELETE") && !path.contains("dryRun")) {
            comesBackEqual(cluster, path, TestServer.tree(answer), what);
        }
    }

    /**
     * What a refusal leaves as it was. A refused Service takes addresses and ports and gives them
     * back, which the revision counts; no claim may stay, and none of another Service may go.
     */
    private static Object state(TestServer cluster, String path) {
        return path.contains("/services")
                ? cluster.store.list("/registry/", null, 0, 0).entries().stream()
                        .map(entry -> entry.key() + " at " + entry.modRevision())
                        .toList()
                : cluster.store.currentRevision();
    }

    /**
     * What was written can be read, and written once more. That may add metadata: a Job without
     * labels takes those of its Pods.
     */
    private static void comesBackEqual(
            TestServer cluster, String path, ObjectNode written, String what) {
        if (isGone(written)) {
            return;
        }
        String name = Json.text(written, "metadata", "name");
        String object = path.replaceFirst("\\?.*", "").replaceFirst("/seed$", "") + "/" + name;
        assertThat(cluster.get(object)).as(what).isEqualTo(written);
        ObjectNode again = cluster.put(object, written);
        again.remove("metadata");
        written.remove("metadata");
        assertThat(again).as(what).isEqualTo(written);
    }

    /** An object that is being deleted goes with its last finalizer. */
    private static boolean isGone(JsonNode written) {
        return written.path("metadata").has("deletionTimestamp")
                && Json.at(written, "metadata", "finalizers").isEmpty();
    }
}
