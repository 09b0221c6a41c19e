package dev.kaptan.junit;

import io.kubernetes.client.openapi.ApiClient;

/** Loaded only where tests have the official Java client. */
final class OfficialClient {
    private OfficialClient() {}

    static ApiClient of(String url) {
        return new ApiClient().setBasePath(url);
    }
}
