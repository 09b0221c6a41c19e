package dev.kaptan.client.serviceaccount;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;

import java.net.HttpURLConnection;
import java.util.concurrent.CompletableFuture;

/**
 * Replaces fabric8's impersonation headers with the bearer token of the request's ServiceAccount.
 */
final class ServiceAccountTokenInterceptor implements Interceptor {
    private static final String AUTHORIZATION = "Authorization";
    private static final String BEARER = "Bearer ";

    private final ServiceAccountTokenCache tokens;
    private final String agentPrefix;

    /**
     * @param agent the component's User-Agent, to which the ServiceAccount's user name is appended
     */
    ServiceAccountTokenInterceptor(
            ServiceAccountTokenCache tokens, String namespace, String agent) {
        this.tokens = tokens;
        agentPrefix = agent + "/system:serviceaccount:" + namespace + ":";
    }

    @Override
    public void before(BasicBuilder headers, HttpRequest request, RequestTags tags) {
        var account = account(tags);
        headers.setHeader("User-Agent", agentPrefix + account);
        headers.setHeader(AUTHORIZATION, BEARER + tokens.of(account));
    }

    /** Retries a 401 with a new token, because deleting a ServiceAccount invalidates its tokens. */
    @Override
    public CompletableFuture<Boolean> afterFailure(
            BasicBuilder headers, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            return CompletableFuture.completedFuture(false);
        }
        var rejected = response.request().header(AUTHORIZATION).substring(BEARER.length());
        return CompletableFuture.supplyAsync(
                () -> {
                    var token = tokens.replaceRejected(rejected, account(tags));
                    headers.setHeader(AUTHORIZATION, BEARER + token);
                    return true;
                },
                // Renew on another thread, because this one may be needed to read the token
                // response.
                renewal -> BlockingIoThreads.builder().name("account-token").start(renewal));
    }

    private static String account(RequestTags tags) {
        return tags.getTag(RequestConfig.class).getImpersonateUsername();
    }
}
