package dev.kaptan.service.httpclient;

import java.io.IOException;
import java.net.ConnectException;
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
        return await(
                client.sendAsync(request, headers -> new SizeLimitedBodySubscriber(maxBytes)),
                timeout.toMillis());
    }

    /** Says why a call failed. The JDK's client reports a failed connection without a message. */
    public static String describe(Throwable failure) {
        return failure instanceof ConnectException && failure.getMessage() == null
                ? "the server is unreachable"
                : String.valueOf(failure.getMessage());
    }

    /** Waits for a response, and cancels the call if there is none. */
    static <T> HttpResponse<T> await(CompletableFuture<HttpResponse<T>> response, long millis)
            throws IOException, InterruptedException {
        try {
            return response.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("no complete response within " + millis + " ms");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }
}
