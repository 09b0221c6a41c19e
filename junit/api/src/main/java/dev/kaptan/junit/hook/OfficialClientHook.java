package dev.kaptan.junit.hook;

import io.kubernetes.client.openapi.ApiClient;

import okhttp3.Interceptor;
import okhttp3.Response;

import java.io.IOException;

/**
 * Puts the {@link HostClusterGuard} into each official client that has found the host's cluster.
 */
public final class OfficialClientHook implements Interceptor {

    private OfficialClientHook() {}

    /** Called by {@code ClientBuilder.build} in place of the client's method. */
    public static ApiClient setBasePath(ApiClient client, String url) {
        boolean configuredItself = ClientEnvironment.CONSULTED.get();
        ClientEnvironment.CONSULTED.remove();
        if (configuredItself && HostClusterGuard.isHostCluster(url)) {
            client.setHttpClient(
                    client.getHttpClient()
                            .newBuilder()
                            .addInterceptor(new OfficialClientHook())
                            .build());
        }
        return client.setBasePath(url);
    }

    @Override
    public Response intercept(Chain chain) throws IOException {
        if (HostClusterGuard.isActive()) {
            throw new IOException(HostClusterGuard.REFUSAL);
        }
        return chain.proceed(chain.request());
    }
}
