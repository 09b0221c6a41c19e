package dev.kaptan.client.cache;

import dev.kaptan.client.connect.StreamedResponse;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.DatabindException;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends an informer's list and watch requests, using the client's connection and credentials. */
final class ListWatch<T extends HasMetadata> {
    private static final int PAGE_SIZE = 1000;

    /** An idle watch gets a bookmark every minute, so one that gets nothing has lost its server. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(90);

    private final KubernetesClient client;
    private final FirstRequestGate handshake;
    private final WatchedResource<T> resource;

    ListWatch(KubernetesClient client, FirstRequestGate handshake, WatchedResource<T> resource) {
        this.client = client;
        this.handshake = handshake;
        this.resource = resource;
    }

    /** A complete list, with the resourceVersion from which a watch can start. */
    record ListResult<T>(
            String resourceVersion, List<T> items, List<UndecodableObject> undecodable) {}

    WatchedResource<T> resource() {
        return resource;
    }

    /** Lists at most one object, so that the server authorizes and audits the client's access. */
    void requireAccess() throws IOException, InterruptedException {
        try (var body = get("limit=1", resource.acceptList())) {
            body.transferTo(OutputStream.nullOutputStream());
        }
    }

    /**
     * Returns whether discovery shows that the server lacks the resource; false if discovery fails.
     * A release without a resource also lacks it in its roles, so it responds to a list with 403.
     */
    boolean isUnserved() throws InterruptedException {
        try (var body = request(resource.discoveryPath(), "application/json")) {
            return InformerJsonMapper.MAPPER
                    .readTree(body)
                    .required("resources")
                    .valueStream()
                    .noneMatch(served -> served.path("name").asString().equals(resource.plural()));
        } catch (IOException | RuntimeException failure) {
            return failure instanceof ListWatchException rejected && rejected.isNotFound();
        }
    }

    ListResult<T> list() throws IOException, InterruptedException {
        List<T> items = new ArrayList<>();
        List<UndecodableObject> undecodable = new ArrayList<>();
        String next = null;
        while (true) {
            var page = page(next);
            items.addAll(page.items());
            undecodable.addAll(page.undecodable());
            next = page.next();
            if (next == null) {
                return new ListResult<>(page.resourceVersion(), items, undecodable);
            }
        }
    }

    private ListReader.ListChunk<T> page(@Nullable String next)
            throws IOException, InterruptedException {
        var query = "limit=" + PAGE_SIZE + (next == null ? "" : "&continue=" + encode(next));
        try (var body = get(query, resource.acceptList())) {
            return ListReader.read(body, resource.type());
        } catch (DatabindException unfit) {
            try (var body = get(query, resource.acceptList())) {
                return ListReader.readSkippingUndecodable(body, resource.type());
            }
        }
    }

    /** Opens a stream of watch events, which the server ends after {@code timeoutSeconds}. */
    InputStream watch(String resourceVersion, int timeoutSeconds)
            throws IOException, InterruptedException {
        var query =
                "watch=true&allowWatchBookmarks=true&timeoutSeconds="
                        + timeoutSeconds
                        + "&resourceVersion="
                        + encode(resourceVersion);
        return get(query, resource.acceptWatch());
    }

    private InputStream get(String query, String accept) throws IOException, InterruptedException {
        var selector = resource.fieldSelector();
        var filter = selector == null ? "" : "&fieldSelector=" + encode(selector);
        return request(resource.path() + "?" + query + filter, accept);
    }

    private InputStream request(String target, String accept)
            throws IOException, InterruptedException {
        var response =
                handshake.send(() -> StreamedResponse.get(client, target, accept, READ_TIMEOUT));
        if (!response.isSuccessful()) {
            throw new ListWatchException(response.code(), response.errorText());
        }
        return response.body();
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
