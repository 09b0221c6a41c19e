package dev.kaptan.client.connect;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The response to a GET, of any size. Its body arrives as fast as it is read. */
public record StreamedResponse(int code, InputStream body) {

    private static final long HEADER_TIMEOUT_SECONDS = 30;
    private static final int MAX_ERROR_BYTES = 2048;

    /**
     * Sends the request, and waits for the headers.
     *
     * @param target a path with its query
     * @param readTimeout how long the body may stall
     */
    public static StreamedResponse get(
            KubernetesClient client, String target, String accept, Duration readTimeout)
            throws IOException, InterruptedException {
        var http = client.getHttpClient();
        var request =
                http.newHttpRequestBuilder()
                        .uri(client.getMasterUrl().toString().replaceAll("/+$", "") + target)
                        .setHeader("Accept", accept)
                        .forStreaming()
                        .build();
        var pending = http.sendAsync(request, InputStream.class);
        try {
            var response = pending.get(HEADER_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return new StreamedResponse(
                    response.code(), new ReadTimeoutInputStream(response.body(), readTimeout));
        } catch (ExecutionException failed) {
            throw new IOException(reason(failed), failed);
        } catch (TimeoutException late) {
            pending.cancel(true);
            throw new IOException("no response within " + HEADER_TIMEOUT_SECONDS + " s", late);
        }
    }

    private static String reason(ExecutionException failed) {
        var cause = failed.getCause() == null ? failed : failed.getCause();
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    public boolean isSuccessful() {
        return code / 100 == 2;
    }

    /** Returns the start of the body, and closes it. */
    public String errorText() throws IOException {
        try (body) {
            return new String(body.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
        }
    }
}
