package dev.kaptan.client.connect;

import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.service.inprocess.InProcessServer;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.TlsVersion;
import io.fabric8.kubernetes.client.utils.ImpersonatorInterceptor;
import io.fabric8.kubernetes.client.utils.TokenRefreshInterceptor;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;

/**
 * Creates the API server client of a component. A process needs only one client. Clients validate
 * resource names ({@link PathSegments}) and limit the size and duration of responses.
 */
public final class KubernetesClientFactory {
    private static final String REQUESTS = "REQUESTS";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Interceptor WATCHES = new AsciiWatchInterceptor();
    private static final ResponseLimitInterceptor LIMITS =
            ResponseLimitInterceptor.forHeap(REQUEST_TIMEOUT);

    private KubernetesClientFactory() {}

    /**
     * Returns a builder for one client, which releases its connections when it is closed. A client
     * from fabric8's own builder leaves them to the garbage collector.
     */
    public static KubernetesClientBuilder builder() {
        return new KubernetesClientBuilder()
                .withHttpClientFactory(new NetworkClientFactory(REQUEST_TIMEOUT))
                .withKubernetesSerialization(ModelSerialization.SHARED);
    }

    /**
     * Creates a client without contacting the server, so the server need not be running yet.
     *
     * @param component the caller's name in the server's audit log, without the prefix {@code
     *     kaptan-}
     * @throws UnusableCredentialsException if a file is missing or cannot be parsed; the message
     *     names the file
     */
    public static KubernetesClient open(Credentials credentials, String component) {
        return open(credentials, "kaptan-" + component, new Interceptor() {});
    }

    /**
     * Opens a client whose requests pass through an interceptor.
     *
     * @param program the name in the User-Agent, which is also the default field manager
     * @throws UnusableCredentialsException if a file is missing or cannot be parsed
     */
    public static KubernetesClient open(
            Credentials credentials, String program, Interceptor requests) {
        return open(credentials, program, requests, null);
    }

    /**
     * Opens a client whose requests pass through an interceptor.
     *
     * @param local the API server in this process, to which the client presents its credentials
     *     instead of connecting; null to use the network
     */
    public static KubernetesClient open(
            Credentials credentials,
            String program,
            Interceptor requests,
            @Nullable InProcessServer local) {
        var config = ClientConfigReader.read(credentials);
        config.setUserAgent(program + "/" + version());
        config.setOnlyHttpWatches(true);
        config.setConnectionTimeout((int) CONNECT_TIMEOUT.toMillis());
        config.setRequestTimeout((int) REQUEST_TIMEOUT.toMillis());
        // Disables fabric8's retries, so that the work queue sees the error and backs off per key.
        config.setRequestRetryBackoffLimit(0);
        config.setTlsVersions(new TlsVersion[] {TlsVersion.TLS_1_3, TlsVersion.TLS_1_2});
        disableTokenRefresh(config);
        var builder = builder();
        if (local != null) {
            // The server enforces the timeout. fabric8's would wake a timer thread for each
            // request.
            config.setRequestTimeout(0);
            builder.withHttpClientFactory(
                    new InProcessHttpClient.Factory(local, REQUEST_TIMEOUT, List.of()));
        }
        return NameValidatingClient.of(
                builder.withConfig(config)
                        .withHttpClientBuilderConsumer(http ->
                                http.addOrReplaceInterceptor(ResponseLimitInterceptor.NAME, LIMITS)
                                        .addOrReplaceInterceptor(
                                                AsciiWatchInterceptor.NAME, WATCHES)
                                        .addOrReplaceInterceptor(REQUESTS, requests))
                        .build());
    }

    /** Opens a client without credentials or timeouts, for a server that knows its user. */
    public static KubernetesClient over(InProcessServer server, String userAgent) {
        var config = Config.empty();
        config.setUserAgent(userAgent);
        config.setRequestTimeout(0);
        config.setOauthTokenProvider(() -> null);
        config.setMasterUrl("http://in-process/");
        config.setOnlyHttpWatches(true);
        config.setRequestRetryBackoffLimit(0);
        return NameValidatingClient.of(
                new KubernetesClientBuilder()
                        .withConfig(config)
                        .withHttpClientFactory(
                                new InProcessHttpClient.Factory(server, Duration.ZERO, List.of()))
                        .withHttpClientBuilderConsumer(http ->
                                http.addOrReplaceInterceptor(AsciiWatchInterceptor.NAME, WATCHES))
                        .withKubernetesSerialization(ModelSerialization.SHARED)
                        .build());
    }

    /**
     * Creates a second client for the same server, without the given client's credentials. Both
     * clients use the same request interceptor.
     *
     * @param users sets the credentials of each request, replacing fabric8's impersonation headers
     */
    public static KubernetesClient withoutCredentials(KubernetesClient client, Interceptor users) {
        var config =
                new ConfigBuilder(client.getConfiguration())
                        .withClientCertFile(null)
                        .withClientCertData(null)
                        .withClientKeyFile(null)
                        .withClientKeyData(null)
                        .withUsername(null)
                        .withPassword(null)
                        .build();
        var builder = builder();
        if (client.getHttpClient().newBuilder()
                instanceof InProcessHttpClient.ClientBuilder local) {
            builder.withHttpClientFactory(local.getClientFactory());
        }
        return NameValidatingClient.of(
                builder.withConfig(config)
                        .withKubernetesSerialization(client.getKubernetesSerialization())
                        .withHttpClientBuilderConsumer(http ->
                                http.addOrReplaceInterceptor(ImpersonatorInterceptor.NAME, users)
                                        .addOrReplaceInterceptor(
                                                TokenRefreshInterceptor.NAME, new Interceptor() {})
                                        .addOrReplaceInterceptor(
                                                ResponseLimitInterceptor.NAME, LIMITS)
                                        .addOrReplaceInterceptor(
                                                AsciiWatchInterceptor.NAME, WATCHES)
                                        .addOrReplaceInterceptor(REQUESTS, requestsOf(client)))
                        .build());
    }

    private static Interceptor requestsOf(KubernetesClient client) {
        return client.getHttpClient().newBuilder()
                        instanceof StandardHttpClientBuilder<?, ?, ?> same
                ? same.getInterceptors().getOrDefault(REQUESTS, new Interceptor() {})
                : new Interceptor() {};
    }

    /**
     * Disables token refresh for clients that authenticate only with a certificate. Otherwise,
     * after the first minute, fabric8 would reparse the kubeconfig for every request.
     */
    private static void disableTokenRefresh(Config config) {
        boolean certificate =
                config.getClientCertData() != null || config.getClientCertFile() != null;
        boolean token =
                config.getOauthToken() != null
                        || config.getAutoOAuthToken() != null
                        || config.getAuthProvider() != null;
        if (certificate && !token) {
            config.setOauthTokenProvider(() -> null);
        }
    }

    private static String version() {
        var version = KubernetesClientFactory.class.getPackage().getImplementationVersion();
        return version == null ? "dev" : version;
    }
}
