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
 * One test's view of the cluster: a client, its own namespace, and raw HTTP requests for checking
 * exact responses.
 */
final class ClusterFixture {

    static final String JSON = "application/json";
    static final String MERGE_PATCH = "application/merge-patch+json";
    private static final int CONFLICT = 409;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final KubernetesClient client;
    private final String namespace;
    private final @Nullable String hostName;

    ClusterFixture(KubernetesClient client, String namespace, @Nullable String hostName) {
        this.hostName = hostName;
        this.client = client;
        this.namespace = namespace;
    }

    KubernetesClient client() {
        return client;
    }

    /** Returns the name by which the API server reaches this host, or null if an address does. */
    @Nullable String hostName() {
        return hostName;
    }

    /** Returns the test's namespace, which is deleted after the test. */
    String namespace() {
        return namespace;
    }

    /** Returns a name for a cluster-scoped object that no other test uses. */
    String unique(String name) {
        return name + "-" + namespace;
    }

    /** Returns the path of a core group collection in the test's namespace. */
    String core(String plural) {
        return "/api/v1/namespaces/" + namespace + "/" + plural;
    }

    /** Returns the path of a named group's collection in the test's namespace. */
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

    /** Creates an object from YAML and returns the server's copy. */
    JsonNode create(String path, String yaml) {
        return send("POST", path, "application/yaml", JSON, yaml).ok();
    }

    ApiReply put(String path, JsonNode object) {
        return send("PUT", path, JSON, JSON, object.toString());
    }

    ApiReply patch(String path, String change) {
        return send("PATCH", path, MERGE_PATCH, JSON, change);
    }

    /** Applies a strategic merge patch, which matches list elements by key. */
    JsonNode merge(String path, String change) {
        return send("PATCH", path, "application/strategic-merge-patch+json", JSON, change).ok();
    }

    /**
     * Reads, modifies and updates an object, retrying on conflict.
     *
     * @return the object from the update response
     */
    JsonNode update(String path, Consumer<ObjectNode> change) throws InterruptedException {
        var responses = new ArrayDeque<ApiReply>();
        await(
                "an update without conflict",
                () -> {
                    var object = (ObjectNode) get(path).ok();
                    change.accept(object);
                    responses.push(put(path, object));
                    return responses.element().code() != CONFLICT;
                });
        return responses.element().ok();
    }

    ApiReply delete(String path) {
        return send("DELETE", path, JSON, JSON, null);
    }

    /**
     * Deletes an object.
     *
     * @param policy the propagation policy: Foreground, Background or Orphan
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
            var apiReply =
                    client.getHttpClient()
                            .sendAsync(request, String.class)
                            .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            String type = apiReply.header("Content-Type");
            String text = apiReply.body();
            return new ApiReply(
                    method + " " + path,
                    apiReply.code(),
                    type == null ? "" : type,
                    text == null ? "" : text);
        } catch (ExecutionException | InterruptedException | TimeoutException e) {
            throw new AssertionError(method + " " + path + " was not answered", e);
        }
    }

    /** Waits until an object satisfies the condition and returns it. */
    JsonNode await(String path, String what, Predicate<JsonNode> condition)
            throws InterruptedException {
        return await(
                        what,
                        () -> get(path),
                        seen -> seen.code() == 200 && condition.test(seen.body()))
                .body();
    }

    /** Waits until the condition is true. */
    static void await(String what, BooleanSupplier condition) throws InterruptedException {
        await(what, condition::getAsBoolean, Boolean::booleanValue);
    }

    /** Polls until the value satisfies the condition and returns it. */
    static <T> T await(String what, Supplier<T> probe, Predicate<? super T> condition)
            throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        T seen = probe.get();
        while (!condition.test(seen)) {
            if (System.nanoTime() > end) {
                throw new AssertionError(
                        "expected within %d s: %s; seen last: %s"
                                .formatted(TIMEOUT.toSeconds(), what, seen));
            }
            Thread.sleep(POLL_INTERVAL);
            seen = probe.get();
        }
        return seen;
    }
}
