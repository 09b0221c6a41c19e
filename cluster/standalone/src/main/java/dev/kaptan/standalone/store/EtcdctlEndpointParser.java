package dev.kaptan.standalone.store;

import dev.kaptan.helpers.net.Urls;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * Parses endpoints as etcdctl does: {@code host:port} means https if a CA or client certificate is
 * given, and http otherwise.
 */
public final class EtcdctlEndpointParser {

    private EtcdctlEndpointParser() {}

    /** Parses endpoints, with the PEM files described in {@link StoreEndpoints#of}. */
    public static StoreEndpoints of(
            List<String> endpoints,
            @Nullable Path ca,
            @Nullable Path certificate,
            @Nullable Path key) {
        return StoreEndpoints.of(
                of(endpoints, ca != null || certificate != null), ca, certificate, key);
    }

    static List<URI> of(List<String> endpoints, boolean secure) {
        var scheme = secure ? "https://" : "http://";
        return endpoints.stream()
                .map(word -> Urls.parse(word.contains("://") ? word : scheme + word))
                .toList();
    }
}
