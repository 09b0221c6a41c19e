package dev.kaptan.gateway.webhook;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.helpers.time.Deadline;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Posts reviews to the webhook that a kubeconfig file describes. Like upstream, it retries with
 * backoff until the timeout. The number of concurrent calls is limited, so with a hanging webhook,
 * further calls wait until they time out.
 */
final class WebhookReviewClient implements ReviewClient {

    private static final int MAX_CONCURRENT = 200;
    private static final int ATTEMPTS = 5;
    private static final long INITIAL_BACKOFF_MILLIS = 500;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    private final KubeconfigWebhookClient server;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

    WebhookReviewClient(KubeconfigWebhookClient server) {
        this.server = server;
    }

    @Override
    public ObjectNode review(ObjectNode review, Duration timeout) throws IOException {
        var deadline = Deadline.in(timeout);
        try {
            if (!permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("too many requests are waiting for a response");
            }
            try {
                return sendWithRetries(Json.bytes(review), deadline);
            } finally {
                permits.release();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private ObjectNode sendWithRetries(byte[] review, Deadline deadline)
            throws IOException, InterruptedException {
        long pause = INITIAL_BACKOFF_MILLIS;
        for (int attempt = 1; ; attempt++) {
            try {
                HttpResponse<byte[]> response = send(review, deadline);
                if (!isRetriable(response.statusCode())) {
                    return read(response);
                }
                throw new IOException("the webhook returned status " + response.statusCode());
            } catch (NonRetriableException e) {
                throw e;
            } catch (IOException e) {
                if (attempt == ATTEMPTS || deadline.remaining().toMillis() <= pause) {
                    throw e;
                }
                Thread.sleep(pause);
                pause += pause / 2;
            }
        }
    }

    /** A failure that a retry would not fix. */
    private static final class NonRetriableException extends IOException {
        private static final long serialVersionUID = 1L;

        NonRetriableException(String message) {
            super(message);
        }
    }

    private HttpResponse<byte[]> send(byte[] review, Deadline deadline)
            throws IOException, InterruptedException {
        Duration left = deadline.remaining().plusMillis(1);
        return server.post(review, left);
    }

    private static boolean isRetriable(int code) {
        return code == TOO_MANY_REQUESTS || code >= SERVER_ERROR;
    }

    private static ObjectNode read(HttpResponse<byte[]> response) throws NonRetriableException {
        if (response.statusCode() / 100 != 2) {
            throw new NonRetriableException("the webhook returned status " + response.statusCode());
        }
        try {
            ObjectNode review = Json.parseObject(response.body());
            if (review.path("status").isObject()) {
                return review;
            }
            throw new NonRetriableException("the response has no status");
        } catch (MalformedBodyException e) {
            throw new NonRetriableException("the response is not a JSON object: " + e.getMessage());
        }
    }
}
