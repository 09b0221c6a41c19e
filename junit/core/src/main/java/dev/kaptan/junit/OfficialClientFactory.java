package dev.kaptan.junit;

import io.kubernetes.client.openapi.ApiClient;

/**
 * Creates an {@code ApiClient} of the official Java client. Loaded only if that library is on the
 * class path.
 */
final class OfficialClientFactory {
    private OfficialClientFactory() {}

    static ApiClient of(String url) {
        return new ApiClient().setBasePath(url);
    }
}
