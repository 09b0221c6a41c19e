package dev.kaptan.conformance;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A cluster as one test sees it: a client, a namespace of its own, and plain requests where the
 * very answer matters.
 */
final class ClusterFixture {

    static final String JSON = "application/json";
    static final String MERGE_PATCH = "application/merge-patch+json";
    private static final int CONFLICT = 409;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final KubernetesClient client;
    private final String namespace;

    ClusterFixture(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    KubernetesClient client() {
        return client;
    }

    /** Deleted after the test, with all that is in it. */
    String namespace() {
        return namespace;
    }

    /** A name for objects outside namespaces, which other tests do not use. */
    String unique(String name) {
        return name + "-" + namespace;
    }

    /** The path of a collection of the core group in the test's namespace. */
    String core(String plural) {
        return "/api/v1/namespaces/" + namespace + "/" + plural;
    }

    /** The path of a collection of another group in the test's namespace. */
    String of(String groupVersion, String plural) {
        return "/apis/%s/namespaces/%s/%s".formatted(groupVersion, namespace, plural);
    }

    ApiReply get(String path) {
        return get(path, JSON);
    }

    ApiReply get(String path, String accept) {
        return send("GET", path, JSON, accept, null);
    }

    ApiReply post(String path, String object) {
        return send("POST", path, JSON, JSON, object);
    }

    /**
     * Creates an object and returns it.
     *
     * @param yaml in flow style mostly, which needs fewer quotes than JSON
     */
    JsonNode create(String path, String yaml) {
        return send("POST", path, "application/yaml", JSON, yaml).ok();
    }

    ApiReply put(String path, JsonNode object) {
        return send("PUT", path, JSON, JSON, object.toString());
    }

    ApiReply patch(String path, String change) {
        return send("PATCH", path, MERGE_PATCH, JSON, change);
    }

    /**
     * Changes an object as a strategic merge patch, which finds elements of lists by their keys.
     */
    JsonNode merge(String path, String change) {
        return send("PATCH", path, "application/strategic-merge-patch+json", JSON, change).ok();
    }

    /**
     * Reads an object, changes it and writes it back whole: again where something else has written
     * in between.
     *
     * @return the object as the server has answered the write
     */
    JsonNode update(String path, Consumer<ObjectNode> change) throws InterruptedException {
        var answers = new ArrayDeque<ApiReply>();
        await(
                "an update without conflict",
                () -> {
                    var object = (ObjectNode) get(path).ok();
                    change.accept(object);
                    answers.push(put(path, object));
                    return answers.element().code() != CONFLICT;
                });
        return answers.element().ok();
    }

    ApiReply delete(String path) {
        return send("DELETE", path, JSON, JSON, null);
    }

    /**
     * @param policy what happens to the object's dependents: Foreground, Background or Orphan
     */
    void delete(String path, String policy) {
        send("DELETE", path, JSON, JSON, "{\"propagationPolicy\": \"%s\"}".formatted(policy)).ok();
    }

    ApiReply send(
            String method, String path, String contentType, String accept, @Nullable String body) {
        String server = client.getMasterUrl().toString().replaceFirst("/$", "");
        var request =
                client.getHttpClient()
                        .newHttpRequestBuilder()
                        .uri(server + path)
                        .header("Accept", accept)
                        .method(method, contentType, body)
                        .build();
        try {
            var answer =
                    client.getHttpClient()
                            .sendAsync(request, String.class)
                            .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            String type = answer.header("Content-Type");
            String text = answer.body();
            return new ApiReply(
                    method + " " + path,
                    answer.code(),
                    type == null ? "" : type,
                    text == null ? "" : text);
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new AssertionError(method + " " + path + " was not answered", e);
        }
    }

    /** Waits until an object is as wanted, and returns it. */
    JsonNode await(String path, String what, Predicate<JsonNode> condition)
            throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        ApiReply seen = get(path);
        while (seen.code() != 200 || !condition.test(seen.body())) {
            if (System.nanoTime() > end) {
                throw new AssertionError(
                        "expected within %d s: %s; seen last: %s"
                                .formatted(PATIENCE.toSeconds(), what, seen));
            }
            Thread.sleep(PAUSE);
            seen = get(path);
        }
        return seen.body();
    }

    /** Waits for what takes the server a moment. */
    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError(
                        "expected within %d s: %s".formatted(PATIENCE.toSeconds(), what));
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Looks again until what is seen is as wanted, and returns it. */
    static <T> T await(String what, Supplier<T> look, Predicate<? super T> condition)
            throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        T seen = look.get();
        while (!condition.test(seen)) {
            if (System.nanoTime() > end) {
                throw new AssertionError(
                        "expected within %d s: %s; seen last: %s"
                                .formatted(PATIENCE.toSeconds(), what, seen));
            }
            Thread.sleep(PAUSE);
            seen = look.get();
        }
        return seen;
    }
}
