package dev.kaptan.controller.dynamic;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.patch.MergePatch;
import dev.kaptan.client.connect.ListPager;
import dev.kaptan.client.connect.PathSegments;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadataList;
import io.fabric8.kubernetes.api.model.Status;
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
 * Objects of any kind by path; a name from an object goes into it through {@link
 * PathSegments#encode}. What the server refuses becomes a {@link KubernetesClientException}.
 */
public final class DynamicClient {
    private static final String ONE =
            "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";
    private static final String LIST =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    private static final long ANSWER_WITHIN_SECONDS = 30;
    private static final int ATTEMPTS = 5;

    private final KubernetesClient client;

    public DynamicClient(KubernetesClient client) {
        this.client = client;
    }

    /** The metadata of an object, or null when it is not there. */
    public @Nullable PartialObjectMetadata get(String path) throws InterruptedException {
        var response = send(request(path, ONE));
        if (response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            return null;
        }
        return read(response, PartialObjectMetadata.class);
    }

    /** The metadata of all objects of a list, whose path may have a query. */
    public List<PartialObjectMetadata> list(String path) throws InterruptedException {
        return ListPager.list(
                options -> read(withPage(path, options), LIST, PartialObjectMetadataList.class));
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

    /** Any document, such as one of discovery. */
    public <T> T read(String path, String accept, Class<T> type) throws InterruptedException {
        return read(send(request(path, accept)), type);
    }

    /** Deletes an object or a whole list; what is not there is deleted already. */
    public void delete(String path, String options) throws InterruptedException {
        var request = http().uri(url(path)).delete("application/json", options);
        var response = send(request.timeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS).build());
        if (response.code() != HttpURLConnection.HTTP_NOT_FOUND) {
            check(response);
        }
    }

    /** Merge-patches an object; false when it is not there. */
    public boolean mergePatch(String path, String patch) throws InterruptedException {
        var request = http().uri(url(path)).patch("application/merge-patch+json", patch);
        var response = send(request.timeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS).build());
        if (response.code() == HttpURLConnection.HTTP_NOT_FOUND) {
            return false;
        }
        check(response);
        return true;
    }

    /**
     * Does what a merge patch does to an object, by replacing it: upstream's roles let few
     * controllers patch. What is not there needs no change.
     *
     * @param subresource such as {@code /status}, or "" for the object itself
     * @param patch fails if it has a resourceVersion that has passed
     */
    public void update(String path, String subresource, String patch) throws InterruptedException {
        var change = Json.parse(patch);
        boolean versioned = !Json.text(change, "metadata", "resourceVersion").isEmpty();
        for (int attempt = 1; ; attempt++) {
            var response = replaced(path, subresource, change);
            boolean overtaken = response.code() == HttpURLConnection.HTTP_CONFLICT && !versioned;
            if (!overtaken || attempt == ATTEMPTS) {
                if (response.code() != HttpURLConnection.HTTP_NOT_FOUND) {
                    check(response);
                }
                return;
            }
        }
    }

    private HttpResponse<String> replaced(String path, String subresource, JsonNode change)
            throws InterruptedException {
        var before = send(request(path, "application/json"));
        if (!before.isSuccessful()) {
            return before;
        }
        var body = MergePatch.apply(Json.parse(before.body()), change).toString();
        var request = http().uri(url(path + subresource)).put("application/json", body);
        return send(request.timeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS).build());
    }

    /** Replaces an object, or a subresource; one that is not there needs no replacing. */
    public void put(String path, String body) throws InterruptedException {
        var request = http().uri(url(path)).put("application/json", body);
        var response = send(request.timeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS).build());
        if (response.code() != HttpURLConnection.HTTP_NOT_FOUND) {
            check(response);
        }
    }

    /** Sends something to what is no object, such as a node's proxy, and returns the answer. */
    public String exchange(String method, String path, String body) throws InterruptedException {
        var request =
                http().uri(url(path))
                        .method(method, "application/json", body)
                        .timeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS)
                        .build();
        var response = send(request);
        check(response);
        return response.body();
    }

    /**
     * Whether the API server refused a write since somebody else was first. What a node refuses
     * comes without a {@code Status}.
     */
    public static boolean isConflict(RuntimeException failure) {
        return failure instanceof KubernetesClientException answer
                && answer.getCode() == HttpURLConnection.HTTP_CONFLICT
                && answer.getStatus() != null;
    }

    /** Writes a value as JSON, as the client writes its models. */
    public String json(Object value) {
        return client.getKubernetesSerialization().asJson(value);
    }

    private HttpRequest request(String path, String accept) {
        return http().uri(url(path))
                .setHeader("Accept", accept)
                .timeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS)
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
            return pending.get(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw new KubernetesClientException(request.uri() + ": " + failed.getCause(), failed);
        } catch (TimeoutException late) {
            throw new KubernetesClientException(request.uri() + ": no answer in time", late);
        }
    }

    private <T> T read(HttpResponse<String> response, Class<T> type) {
        check(response);
        return client.getKubernetesSerialization().unmarshal(response.body(), type);
    }

    private void check(HttpResponse<String> response) {
        if (!response.isSuccessful()) {
            throw new KubernetesClientException(
                    response.body(), response.code(), status(response.body()));
        }
    }

    private @Nullable Status status(String body) {
        try {
            return client.getKubernetesSerialization().unmarshal(body, Status.class);
        } catch (RuntimeException noStatus) {
            return null; // a node's proxy, for one, answers in plain text
        }
    }
}
