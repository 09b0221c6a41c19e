package dev.kaptan.service.httpclient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;

/**
 * Collects a response body and closes the connection as soon as the body exceeds a limit.
 * Equivalent to {@code BodyHandlers.limiting} in Java 25.
 */
final class SizeLimitedBodySubscriber implements BodySubscriber<byte[]> {
    private final BodySubscriber<byte[]> bytes = BodySubscribers.ofByteArray();
    private final long maxBytes;
    private long remaining;
    private @Nullable Subscription subscription;

    SizeLimitedBodySubscriber(long maxBytes) {
        this.maxBytes = maxBytes;
        this.remaining = maxBytes;
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return bytes.getBody();
    }

    @Override
    public void onSubscribe(Subscription opened) {
        subscription = opened;
        bytes.onSubscribe(opened);
    }

    @Override
    public void onNext(List<ByteBuffer> items) {
        if (remaining < 0) {
            return;
        }
        remaining -= items.stream().mapToLong(ByteBuffer::remaining).sum();
        if (remaining >= 0) {
            bytes.onNext(items);
            return;
        }
        if (subscription != null) {
            subscription.cancel();
        }
        bytes.onError(new IOException("the body exceeds " + maxBytes + " bytes"));
    }

    @Override
    public void onError(Throwable failure) {
        bytes.onError(failure);
    }

    @Override
    public void onComplete() {
        if (remaining >= 0) {
            bytes.onComplete();
        }
    }
}
