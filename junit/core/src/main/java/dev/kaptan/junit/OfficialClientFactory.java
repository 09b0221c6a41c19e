package dev.kaptan.junit;

import io.kubernetes.client.openapi.ApiClient;

/** Loaded only where tests have the official Java client. */
final class OfficialClientFactory {
    private OfficialClientFactory() {}

    static ApiClient of(String url) {
        return new ApiClient().setBasePath(url);
    }
}
