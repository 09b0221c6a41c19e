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
 * Sends the token of the account that a request is made for, in place of the headers by which
 * fabric8 would impersonate it.
 */
final class ServiceAccountTokenInterceptor implements Interceptor {
    private static final String AUTHORIZATION = "Authorization";
    private static final String BEARER = "Bearer ";

    private final ServiceAccountTokenCache tokens;
    private final String agentPrefix;

    /**
     * @param agent of the component; upstream appends the account's user name
     */
    ServiceAccountTokenInterceptor(ServiceAccountTokenCache tokens, String namespace, String agent) {
        this.tokens = tokens;
        agentPrefix = agent + "/system:serviceaccount:" + namespace + ":";
    }

    @Override
    public void before(BasicBuilder headers, HttpRequest request, RequestTags tags) {
        var account = account(tags);
        headers.setHeader("User-Agent", agentPrefix + account);
        headers.setHeader(AUTHORIZATION, BEARER + tokens.of(account));
    }

    /** A token ends early with its account. The request is repeated with one of the new account. */
    @Override
    public CompletableFuture<Boolean> afterFailure(
            BasicBuilder headers, HttpResponse<?> response, RequestTags tags) {
        if (response.code() != HttpURLConnection.HTTP_UNAUTHORIZED) {
            return CompletableFuture.completedFuture(false);
        }
        var refused = response.request().header(AUTHORIZATION).substring(BEARER.length());
        return CompletableFuture.supplyAsync(
                () -> {
                    var token = tokens.after(refused, account(tags));
                    headers.setHeader(AUTHORIZATION, BEARER + token);
                    return true;
                },
                // The answer needs a thread of the connection that may be this one.
                renewal -> BlockingIoThreads.builder().name("account-token").start(renewal));
    }

    private static String account(RequestTags tags) {
        return tags.getTag(RequestConfig.class).getImpersonateUsername();
    }
}
