package dev.kaptan.gateway.audit;

import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.webhook.KubeconfigWebhookClient;

import io.micrometer.core.instrument.Counter;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends audit events to a webhook in batches, like upstream's {@code batch} mode. Failed batches
 * are retried with backoff. Requests never wait: while the server is slow or down, events stay in a
 * bounded buffer, and any overflow is dropped and counted.
 */
final class AuditWebhookBackend implements AuditBackend {

    /** Posts a JSON document, or fails when the timeout expires. */
    @FunctionalInterface
    interface BatchReceiver {
        void post(byte[] json, Duration timeout) throws IOException, InterruptedException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(AuditWebhookBackend.class);

    /** The timeout for sending one batch. It and the number of attempts match upstream. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int ATTEMPTS = 5;
    private static final int MAX_CONCURRENT_SENDS = 16;
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration DROP_LOG_INTERVAL = Duration.ofMinutes(1);

    /** Buffered and in-flight events use at most the heap size divided by this number. */
    private static final int HEAP_DIVISOR = 32;

    private final AuditSettings.WebhookSettings settings;
    private final BatchReceiver receiver;
    private final Duration shutdownTimeout;
    private final AuditEventBuffer buffer;
    private final @Nullable TokenBucket throttle;
    private final Counter failed;
    private final Counter dropped;
    private final AtomicLong lastDropLogNanos =
            new AtomicLong(System.nanoTime() - DROP_LOG_INTERVAL.toNanos());
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Semaphore sendPermits = new Semaphore(MAX_CONCURRENT_SENDS);
    private final ExecutorService senders =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("audit-webhook").factory());
    private final Thread collector;

    /**
     * Creates a backend that sends batches to {@code receiver}.
     *
     * @param maxBytes the size limit for undelivered events
     * @param shutdownTimeout how long {@link #close} keeps sending
     */
    AuditWebhookBackend(
            AuditSettings.WebhookSettings settings,
            BatchReceiver receiver,
            long maxBytes,
            Duration shutdownTimeout,
            AuditMetrics metrics) {
        this.settings = settings;
        this.receiver = receiver;
        this.shutdownTimeout = shutdownTimeout;
        this.buffer =
                new AuditEventBuffer(settings.bufferSize(), settings.maxBatchSize(), maxBytes);
        var rate = settings.throttle();
        this.throttle = rate == null ? null : new TokenBucket(rate, System::nanoTime);
        this.failed = metrics.errorCounter("webhook");
        this.dropped = metrics.errorCounter("buffered");
        this.collector = Thread.ofVirtual().name("audit-webhook-lists").start(this::collect);
    }

    /**
     * Creates a backend for the webhook that the settings describe.
     *
     * @param files reloads the webhook's kubeconfig
     * @throws IllegalArgumentException naming the file and field, if the kubeconfig is invalid
     */
    static AuditWebhookBackend open(
            AuditSettings.WebhookSettings settings, ConfigFileWatcher files, AuditMetrics metrics) {
        var server = KubeconfigWebhookClient.watch(settings.kubeconfig(), files);
        return new AuditWebhookBackend(
                settings,
                (json, timeout) -> {
                    int code = server.get().post(json, timeout).statusCode();
                    if (code / 100 != 2) {
                        throw new IOException("the webhook returned status " + code);
                    }
                },
                Runtime.getRuntime().maxMemory() / HEAP_DIVISOR,
                SHUTDOWN_TIMEOUT,
                metrics);
    }

    @Override
    public void write(byte[] event) {
        if (!buffer.add(event)) {
            dropped.increment();
            logDrops();
        }
    }

    private void logDrops() {
        long now = System.nanoTime();
        long last = lastDropLogNanos.get();
        if (now - last >= DROP_LOG_INTERVAL.toNanos()
                && lastDropLogNanos.compareAndSet(last, now)) {
            LOG.error(
                    "The audit webhook is not keeping up: {} events dropped so far",
                    (long) dropped.count());
        }
    }

    private void collect() {
        try {
            boolean more = true;
            while (more) {
                try {
                    more = sendNextBatch();
                } catch (OutOfMemoryError e) {
                    LOG.error("Out of memory while building an audit event batch, retrying", e);
                    pause(settings.initialBackoff().toNanos());
                }
            }
        } catch (InterruptedException _) {
            LOG.debug("Stopped sending events to the audit webhook");
        }
    }

    /** Sends the next batch and returns whether more may follow. */
    private boolean sendNextBatch() throws InterruptedException {
        AuditEventBatch list = buffer.next(settings.maxBatchWait());
        if (list != null && list.events() > 0) {
            if (throttle != null) {
                pause(throttle.take());
            }
            sendPermits.acquire();
            senders.execute(() -> send(list));
        }
        return list != null;
    }

    /** Sleeps, but returns immediately during shutdown. */
    private void pause(long nanos) throws InterruptedException {
        closing.await(nanos, TimeUnit.NANOSECONDS);
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    private void send(AuditEventBatch list) {
        try {
            Throwable failure = sendWithRetries(list);
            buffer.release(list);
            if (failure != null) {
                failed.increment(list.events());
                LOG.error(
                        "{} audit events did not reach the webhook and are lost: {}",
                        list.events(),
                        failure.toString());
            }
        } catch (InterruptedException _) {
            LOG.debug("Shut down before the audit webhook responded");
        } finally {
            sendPermits.release();
        }
    }

    /** Sends a batch with retries. Returns the last failure, or null on success. */
    private @Nullable Throwable sendWithRetries(AuditEventBatch list) throws InterruptedException {
        long pause = settings.initialBackoff().toNanos();
        for (int attempt = 1; ; attempt++) {
            boolean last = attempt == ATTEMPTS || isClosing();
            try {
                receiver.post(list.json(), isClosing() ? shutdownTimeout : TIMEOUT);
                return null;
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                if (last) {
                    return e;
                }
            }
            pause(pause);
            pause += pause / 2;
        }
    }

    /** Flushes pending events for a few seconds. Any that remain are lost. */
    @Override
    public void close() {
        buffer.close();
        closing.countDown();
        long end = System.nanoTime() + shutdownTimeout.toNanos();
        try {
            if (collector.join(shutdownTimeout)) {
                senders.shutdown();
                senders.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        collector.interrupt();
        senders.shutdownNow();
        int left = buffer.size();
        if (left > 0) {
            failed.increment(left);
            LOG.error("{} audit events did not reach the webhook before the end", left);
        }
    }
}
