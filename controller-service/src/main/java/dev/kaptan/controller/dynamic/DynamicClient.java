package dev.kaptan.controller.dynamic;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.client.connect.ListPager;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadataList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A client for objects of any kind, addressed by path. Names taken from objects must be encoded
 * with {@link PathSegments#encode}. An error response throws a {@link KubernetesClientException}.
 */
public final class DynamicClient {
    private static final String ACCEPT_METADATA =
            "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";
    private static final String ACCEPT_METADATA_LIST =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    private static final long TIMEOUT_SECONDS = 30;
    private static final int MAX_ATTEMPTS = 5;

    private final KubernetesClient client;

    public DynamicClient(KubernetesClient client) {
        this.client = client;
    }

    /** Returns an object's metadata, or null if it does not exist. */
    public @Nullable PartialObjectMetadata get(String path) throws InterruptedException {
        var response = send(request(path, ACCEPT_METADATA));
        if (response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            return null;
        }
        return read(response, PartialObjectMetadata.class);
    }

    /** Lists the metadata of all objects at a path, which may include a query. */
    public List<PartialObjectMetadata> list(String path) throws InterruptedException {
        return ListPager.list(options ->
                read(
                        withPage(path, options),
                        ACCEPT_METADATA_LIST,
                        PartialObjectMetadataList.class));
    }

    /** Returns the current resourceVersion of a collection. */
    public String resourceVersion(String path) throws InterruptedException {
        return read(path + "?limit=1", ACCEPT_METADATA_LIST, PartialObjectMetadataList.class)
                .getMetadata()
                .getResourceVersion();
    }

    private static String withPage(String path, ListOptions options) {
        var token = options.getContinue();
        return path
                + (path.contains("?") ? "&" : "?")
                + "limit="
                + options.getLimit()
                + (token == null
                        ? ""
                        : "&continue=" + URLEncoder.encode(token, StandardCharsets.UTF_8));
    }

    /** Reads any document, such as a discovery document. */
    public <T> T read(String path, String accept, Class<T> type) throws InterruptedException {
        return read(send(request(path, accept)), type);
    }

    /** Reads any JSON document as text. */
    public String text(String path) throws InterruptedException {
        var response = send(request(path, "application/json"));
        check(response);
        return response.body();
    }

    /** Deletes an object or a collection; ignores NotFound. */
    public void delete(String path, String options) throws InterruptedException {
        var request = http().uri(url(path)).delete("application/json", options);
        var response = send(request.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).build());
        if (response.code() != HttpURLConnection.HTTP_NOT_FOUND) {
            check(response);
        }
    }

    /** Merge-patches an object; returns false if it does not exist. */
    public boolean mergePatch(String path, String patch) throws InterruptedException {
        var request = http().uri(url(path)).patch("application/merge-patch+json", patch);
        var response = send(request.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).build());
        if (response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            return false;
        }
        check(response);
        return true;
    }

    /**
     * Applies a merge patch with a GET and a PUT, because upstream's controller roles rarely allow
     * the patch verb. Ignores NotFound.
     *
     * @param subresource for example {@code /status}, or "" for the object itself
     * @param patch the merge patch; a resourceVersion in it acts as a precondition
     */
    public void update(String path, String subresource, String patch) throws InterruptedException {
        var change = Json.parse(patch);
        boolean versioned = !Json.text(change, "metadata", "resourceVersion").isEmpty();
        for (int attempt = 1; ; attempt++) {
            var response = getAndReplace(path, subresource, change);
            boolean retryableConflict =
                    response.code() == HttpURLConnection.HTTP_CONFLICT && !versioned;
            if (!retryableConflict || attempt == MAX_ATTEMPTS) {
                if (response.code() != HttpURLConnection.HTTP_NOT_FOUND) {
                    check(response);
                }
                return;
            }
        }
    }

    private HttpResponse<String> getAndReplace(String path, String subresource, JsonNode change)
            throws InterruptedException {
        var before = send(request(path, "application/json"));
        if (!before.isSuccessful()) {
            return before;
        }
        var body = MergePatch.apply(Json.parse(before.body()), change).toString();
        var request = http().uri(url(path + subresource)).put("application/json", body);
        return send(request.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).build());
    }

    /** Replaces an object or a subresource; ignores NotFound. */
    public void put(String path, String body) throws InterruptedException {
        var request = http().uri(url(path)).put("application/json", body);
        var response = send(request.timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).build());
        if (response.code() != HttpURLConnection.HTTP_NOT_FOUND) {
            check(response);
        }
    }

    /** Sends an arbitrary request, for example to a node's proxy, and returns the response body. */
    public String exchange(String method, String path, String body) throws InterruptedException {
        var request =
                http().uri(url(path))
                        .method(method, "application/json", body)
                        .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .build();
        var response = send(request);
        check(response);
        return response.body();
    }

    /**
     * Returns whether the API server rejected a write with a conflict. A 409 proxied from a node
     * has no {@code Status} body and does not count.
     */
    public static boolean isConflict(RuntimeException failure) {
        return failure instanceof KubernetesClientException response
                && response.getCode() == HttpURLConnection.HTTP_CONFLICT
                && response.getStatus() != null;
    }

    /** Serializes a value as JSON with the client's settings. */
    public String json(Object value) {
        return client.getKubernetesSerialization().asJson(value);
    }

    private HttpRequest request(String path, String accept) {
        return http().uri(url(path))
                .setHeader("Accept", accept)
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .build();
    }

    private HttpRequest.Builder http() {
        return client.getHttpClient().newHttpRequestBuilder();
    }

    private String url(String path) {
        return client.getMasterUrl().toString().replaceAll("/+$", "") + path;
    }

    private HttpResponse<String> send(HttpRequest request) throws InterruptedException {
        var pending = client.getHttpClient().sendAsync(request, String.class);
        try {
            return pending.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw new KubernetesClientException(request.uri() + ": " + failed.getCause(), failed);
        } catch (TimeoutException late) {
            throw new KubernetesClientException(
                    request.uri() + ": timed out waiting for a response", late);
        }
    }

    private <T> T read(HttpResponse<String> response, Class<T> type) {
        check(response);
        return client.getKubernetesSerialization().unmarshal(response.body(), type);
    }

    private void check(HttpResponse<String> response) {
        if (!response.isSuccessful()) {
            throw new KubernetesClientException(
                    response.body(),
                    response.code(),
                    FailureMessage.status(client, response.body()));
        }
    }
}
