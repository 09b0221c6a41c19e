package dev.kaptan.service.httpclient;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Calls a potentially slow or malicious server, with limits on total time and response size. The
 * JDK's own timeout only covers the headers, so a server could stall in the body.
 */
public final class BoundedHttpCall {

    private BoundedHttpCall() {}

    /**
     * Sends the request and reads the whole response.
     *
     * @param maxBytes the maximum body size
     * @param timeout the time from connecting to the end of the body
     * @throws HttpTimeoutException if the response is not complete in time
     * @throws IOException if the call fails
     */
    public static HttpResponse<byte[]> send(
            HttpClient client, HttpRequest request, long maxBytes, Duration timeout)
            throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<byte[]>> response =
                client.sendAsync(request, headers -> new SizeLimitedBodySubscriber(maxBytes));
        try {
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new HttpTimeoutException(
                    "no complete response within " + timeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }
}
