package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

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
import java.util.regex.Pattern;

/**
 * Verifies that any request either gets a client error or round-trips what it wrote. {@code
 * -Dkaptan.fuzz.rounds=300000} runs longer, and {@code -Dkaptan.fuzz.seed=N} repeats a run.
 */
class RequestFuzzTest {

    private static final int SHORT = 3000;

    /** A count instead of a time, so that a fast host sends the same requests as a slow one. */
    private static final int ROUNDS = Integer.getInteger("kaptan.fuzz.rounds", SHORT);

    /** Fixed for regular builds, so that a new finding does not break an unrelated change. */
    private static final long SEED =
            Long.getLong(
                    "kaptan.fuzz.seed", ROUNDS == SHORT ? 1 : new SplittableRandom().nextLong());

    private static final long SLOW_NANOS = 10_000_000_000L;

    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

    /** The invalid requests to which upstream also responds with 500. */
    private static final Pattern UNCLASSIFIED =
            Pattern.compile(
                    "failed to create typed patch object|resourceVersion should not be"
                        + " set|strconv.ParseUint|declared merge key|duplicate nodePort|resource"
                        + " name|target\\.(kind|name): ");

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
    private final InputMutator mutator = new InputMutator(random);

    @Test
    @Timeout(1200)
    void handlesArbitraryRequests() throws IOException {
        JsonNode corpus;
        try (var file = RequestFuzzTest.class.getResourceAsStream("fuzz/objects.json")) {
            corpus = Json.parse(file.readAllBytes());
        }
        try (var cluster = new TestServer()) {
            var testCrds = new TestCrds(cluster);
            testCrds.serve(TestCrds.crd("crontabs"));
            // The server writes this object itself, which must not be mistaken for a write by a
            // rejected request.
            testCrds.awaitCode("/apis/apiregistration.k8s.io/v1/apiservices/v1.example.com", 200);
            corpus.forEach(entry -> ensure(cluster, entry));
            for (int round = 0; round < ROUNDS; round++) {
                var entry = (ObjectNode) corpus.get(random.nextInt(corpus.size()));
                round(cluster, entry, "seed %d, round %d".formatted(SEED, round));
            }
        }
    }

    /** Uses dry runs, so that each round starts from the same objects. */
    @Test
    void subresourcesHandleArbitraryRequests() throws IOException {
        JsonNode corpus;
        try (var file = RequestFuzzTest.class.getResourceAsStream("fuzz/subresources.json")) {
            corpus = Json.parse(file.readAllBytes());
        }
        try (var cluster = new TestServer()) {
            corpus.path("objects").forEach(entry -> ensure(cluster, entry));
            List<ObjectNode> requests = Json.objectsAt(corpus, "requests");
            for (int round = 0; round < ROUNDS / 3; round++) {
                subresource(
                        cluster,
                        mutator.pick(requests),
                        "seed %d, round %d".formatted(SEED, round));
            }
        }
    }

    private void subresource(TestServer cluster, JsonNode request, String about) {
        String method = request.path("method").asString();
        String type = method.equals("PATCH") ? mutator.pick(PATCHES) : bodyType();
        String path = request.path("path").asString() + "?dryRun=All&fieldManager=fuzz";
        send(cluster, method, path, type, mutator.bytes(mutator.tree(request.path("body"))), about);
    }

    /** Returns the object of an entry, creating it if missing. */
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
                var fresh = (ObjectNode) mutator.tree(entry.path("object"));
                if (!dryRun && fresh.path("metadata") instanceof ObjectNode metadata) {
                    metadata.put("name", "new");
                }
                String query = dryRun ? "?dryRun=All" : "";
                send(cluster, "POST", collection + query, bodyType(), mutator.bytes(fresh), about);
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
                            mutator.bytes(mutator.tree(before)),
                            about);
            case 2, 3, 4 -> patch(cluster, object, before, about);
            case 5 -> {
                byte[] operations = mutator.bytes(operations(before));
                send(cluster, "PATCH", object, "application/json-patch+json", operations, about);
            }
            case 6 -> read(cluster, collection, about);
            case 7 -> {
                byte[] body = mutator.binary(protobuf(cluster, object, before));
                send(cluster, "PUT", object, PROTOBUF, body, about);
            }
            default -> {
                var options =
                        Json.parse(
                                "{\"propagationPolicy\": \"Orphan\", \"gracePeriodSeconds\": 0,"
                                        + " \"preconditions\": {\"uid\": \"a\"}, \"dryRun\":"
                                        + " [\"All\"]}");
                byte[] body = mutator.bytes(mutator.tree(options));
                send(cluster, "DELETE", object, "application/json", body, about);
            }
        }
    }

    /** Encodes the object as client-go components do; custom resources have no protobuf form. */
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
        String type = mutator.pick(PATCHES);
        var change = (ObjectNode) mutator.tree(before);
        if (random.nextBoolean() && change.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("resourceVersion");
            metadata.remove("managedFields");
        }
        String query = type.contains("apply") ? "?fieldManager=fuzz&force=true" : "";
        send(cluster, "PATCH", object + query, type, mutator.bytes(change), about);
    }

    /** Returns a few corrupted JSON Patch operations on existing paths. */
    private JsonNode operations(JsonNode object) {
        ArrayNode operations = Json.array();
        for (int i = random.nextInt(4); i >= 0; i--) {
            operations
                    .addObject()
                    .put(
                            "op",
                            mutator.pick(
                                    List.of("add", "remove", "replace", "move", "copy", "test")))
                    .put("path", pointer(object))
                    .put("from", pointer(object))
                    .set("value", mutator.tree(object.path("spec")));
        }
        return mutator.tree(operations);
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
                String name = mutator.pick(List.copyOf(place.propertyNames()));
                text.append('/').append(name.replace("~", "~0").replace("/", "~1"));
                place = place.path(name);
            }
        }
        return text.toString();
    }

    private void read(TestServer cluster, String collection, String about) {
        var query = new StringBuilder();
        for (String part : mutator.pick(SELECTORS).split("&")) {
            String[] pair = part.split("=", 2);
            query.append(query.isEmpty() ? "?" : "&")
                    .append(pair[0])
                    .append('=')
                    .append(URLEncoder.encode(mutator.text(pair[1]), UTF_8));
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
        ApiResponse response;
        try {
            var call = new Call(method, path, type, "application/json", "", TestServer.ADMIN);
            response = cluster.send(call, body);
        } catch (ApiException rejected) {
            if (!UNCLASSIFIED.matcher(rejected.getMessage()).find()) {
                assertThat(rejected.code()).as(what).isBetween(400, 499);
            }
            assertThat(rejected.getMessage()).as(what).isNotBlank();
            assertThat(state(cluster, path)).as(what).isEqualTo(state);
            return;
        } catch (RuntimeException | StackOverflowError e) {
            throw new AssertionError(what, e);
        } finally {
            assertThat(System.nanoTime() - start).as(what).isLessThan(SLOW_NANOS);
        }
        if (!method.equals("GET") && !method.equals("DELETE") && !path.contains("dryRun")) {
            assertRoundTrips(cluster, path, TestServer.tree(response), what);
        }
    }

    /**
     * Returns the state that a rejected request must not change. A rejected Service allocates and
     * releases IPs and ports, which advances the revision; it must neither leak an allocation nor
     * release another Service's.
     */
    private static Object state(TestServer cluster, String path) {
        return path.contains("/services")
                ? cluster.store.list("/registry/", null, 0, 0).entries().stream()
                        .map(entry -> entry.key() + " at " + entry.modRevision())
                        .toList()
                : cluster.store.currentRevision();
    }

    /**
     * Checks that the written object can be read and written again. That may add metadata: a Job
     * without labels gets those of its Pods.
     */
    private static void assertRoundTrips(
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

    /** A terminating object is removed with its last finalizer. */
    private static boolean isGone(JsonNode written) {
        return written.path("metadata").has("deletionTimestamp")
                && Json.at(written, "metadata", "finalizers").isEmpty();
    }
}
