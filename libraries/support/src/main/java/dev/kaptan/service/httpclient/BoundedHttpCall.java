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
 * Calls a server that may be slow or malicious: its answer is there in time and within a size, or
 * there is none. The JDK's own time-out ends with the headers, behind which a server may hang.
 */
public final class BoundedHttpCall {

    private BoundedHttpCall() {}

    /**
     * @param mostBytes of the body
     * @param timeout from the connection to the end of the body
     * @throws HttpTimeoutException where there is no whole answer in time
     * @throws IOException where there is none
     */
    public static HttpResponse<byte[]> send(
            HttpClient client, HttpRequest request, long mostBytes, Duration timeout)
            throws IOException, InterruptedException {
        CompletableFuture<HttpResponse<byte[]>> answer =
                client.sendAsync(request, headers -> new SizeLimitedBodySubscriber(mostBytes));
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("no whole answer within " + timeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(e.getCause());
        } finally {
            answer.cancel(true);
        }
    }
}
