package dev.kaptan.gateway.webhook;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Posts reviews to the server of a kubeconfig file. A question is repeated with growing pauses, as
 * upstream does, while its time lasts. A server that hangs holds a bounded number of questions; the
 * others fail when their time is over.
 */
final class WebhookReviewClient implements ReviewClient {

    private static final int MOST_AT_ONCE = 200;
    private static final int ATTEMPTS = 5;
    private static final long FIRST_PAUSE_MILLIS = 500;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    private final KubeconfigWebhookClient server;
    private final Semaphore questions = new Semaphore(MOST_AT_ONCE);

    WebhookReviewClient(KubeconfigWebhookClient server) {
        this.server = server;
    }

    @Override
    public ObjectNode review(ObjectNode review, Duration timeout) throws IOException {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            if (!questions.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("too many questions wait for an answer");
            }
            try {
                return ask(Json.bytes(review), end);
            } finally {
                questions.release();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private ObjectNode ask(byte[] review, long end) throws IOException, InterruptedException {
        long pause = FIRST_PAUSE_MILLIS;
        for (int attempt = 1; ; attempt++) {
            try {
                HttpResponse<byte[]> answer = send(review, end);
                if (!isTemporary(answer.statusCode())) {
                    return read(answer);
                }
                throw new IOException("it answers " + answer.statusCode());
            } catch (NonRetriableException e) {
                throw e;
            } catch (IOException e) {
                long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                if (attempt == ATTEMPTS || left <= pause) {
                    throw e;
                }
                Thread.sleep(pause);
                pause += pause / 2;
            }
        }
    }

    /** An answer that would be the same again. */
    private static final class NonRetriableException extends IOException {
        private static final long serialVersionUID = 1L;

        NonRetriableException(String message) {
            super(message);
        }
    }

    private HttpResponse<byte[]> send(byte[] review, long end)
            throws IOException, InterruptedException {
        Duration left = Duration.ofNanos(Math.max(1_000_000, end - System.nanoTime()));
        return server.post(review, left);
    }

    private static boolean isTemporary(int code) {
        return code == TOO_MANY_REQUESTS || code >= SERVER_ERROR;
    }

    private static ObjectNode read(HttpResponse<byte[]> answer) throws NonRetriableException {
        if (answer.statusCode() / 100 != 2) {
            throw new NonRetriableException("it answers " + answer.statusCode());
        }
        try {
            ObjectNode review = Json.parseObject(answer.body());
            if (review.path("status").isObject()) {
                return review;
            }
            throw new NonRetriableException("the answer has no status");
        } catch (MalformedBodyException e) {
            throw new NonRetriableException("the answer is no JSON object: " + e.getMessage());
        }
    }
}
