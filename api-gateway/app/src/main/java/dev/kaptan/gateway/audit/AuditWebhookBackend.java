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
 * Sends events in lists to a server, as upstream's webhook backend does in its mode {@code batch}.
 * A list that does not arrive is sent again with growing pauses. No request waits for any of this:
 * while the server is slow or gone, events wait in a bounded buffer, and further ones are dropped
 * and counted.
 */
final class AuditWebhookBackend implements AuditBackend {

    /** Takes a document, or fails when its time is over. */
    @FunctionalInterface
    interface BatchReceiver {
        void post(byte[] json, Duration timeout) throws IOException, InterruptedException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(AuditWebhookBackend.class);

    /** Upstream's time-out and attempts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int ATTEMPTS = 5;
    private static final int MOST_AT_ONCE = 16;
    private static final Duration FAREWELL = Duration.ofSeconds(3);
    private static final Duration BETWEEN_COMPLAINTS = Duration.ofMinutes(1);

    /** All events that wait and are on their way take no more of the heap than this part. */
    private static final int PART_OF_HEAP = 32;

    private final AuditSettings.WebhookSettings settings;
    private final BatchReceiver receiver;
    private final Duration farewell;
    private final AuditEventBuffer buffer;
    private final @Nullable TokenBucket throttle;
    private final Counter failed;
    private final Counter dropped;
    private final AtomicLong complained =
            new AtomicLong(System.nanoTime() - BETWEEN_COMPLAINTS.toNanos());
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Semaphore free = new Semaphore(MOST_AT_ONCE);
    private final ExecutorService senders =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("audit-webhook").factory());
    private final Thread collector;

    /**
     * @param mostBytes of events that are not delivered yet
     * @param farewell how long {@link #close} goes on sending
     */
    AuditWebhookBackend(
            AuditSettings.WebhookSettings settings,
            BatchReceiver receiver,
            long mostBytes,
            Duration farewell,
            AuditMetrics metrics) {
        this.settings = settings;
        this.receiver = receiver;
        this.farewell = farewell;
        this.buffer = new AuditEventBuffer(settings.waiting(), settings.batch(), mostBytes);
        var rate = settings.throttle();
        this.throttle = rate == null ? null : new TokenBucket(rate, System::nanoTime);
        this.failed = metrics.lost("webhook");
        this.dropped = metrics.lost("buffered");
        this.collector = Thread.ofVirtual().name("audit-webhook-lists").start(this::collect);
    }

    /**
     * @param files follow the server's file
     * @throws IllegalArgumentException naming the file and the field, where the server's file
     *     cannot be used
     */
    static AuditWebhookBackend open(
            AuditSettings.WebhookSettings settings, ConfigFileWatcher files, AuditMetrics metrics) {
        var server = KubeconfigWebhookClient.follow(settings.kubeconfig(), files);
        return new AuditWebhookBackend(
                settings,
                (json, timeout) -> {
                    int code = server.get().post(json, timeout).statusCode();
                    if (code / 100 != 2) {
                        throw new IOException("it answers " + code);
                    }
                },
                Runtime.getRuntime().maxMemory() / PART_OF_HEAP,
                FAREWELL,
                metrics);
    }

    @Override
    public void write(byte[] event) {
        if (!buffer.add(event)) {
            dropped.increment();
            complain();
        }
    }

    private void complain() {
        long now = System.nanoTime();
        long last = complained.get();
        if (now - last >= BETWEEN_COMPLAINTS.toNanos() && complained.compareAndSet(last, now)) {
            LOG.error(
                    "the audit webhook does not keep up: {} events are dropped so far",
                    (long) dropped.count());
        }
    }

    private void collect() {
        try {
            boolean more = true;
            while (more) {
                try {
                    more = sendsNext();
                } catch (OutOfMemoryError e) {
                    LOG.error("there is no memory for a list of audit events, trying again", e);
                    pause(settings.firstPause().toNanos());
                }
            }
        } catch (InterruptedException _) {
            LOG.debug("the audit webhook gets no more events");
        }
    }

    /** Whether there may be more lists. */
    private boolean sendsNext() throws InterruptedException {
        AuditEventBatch list = buffer.next(settings.patience());
        if (list != null && list.events() > 0) {
            if (throttle != null) {
                pause(throttle.take());
            }
            free.acquire();
            senders.execute(() -> send(list));
        }
        return list != null;
    }

    /** At the end nothing waits any longer. */
    private void pause(long nanos) throws InterruptedException {
        closing.await(nanos, TimeUnit.NANOSECONDS);
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    private void send(AuditEventBatch list) {
        try {
            Throwable failure = failure(list);
            buffer.forget(list);
            if (failure != null) {
                failed.increment(list.events());
                LOG.error(
                        "{} audit events did not reach the webhook and are lost: {}",
                        list.events(),
                        failure.toString());
            }
        } catch (InterruptedException _) {
            LOG.debug("the end came before the audit webhook's answer");
        } finally {
            free.release();
        }
    }

    /** Null once the server has taken the list. */
    private @Nullable Throwable failure(AuditEventBatch list) throws InterruptedException {
        long pause = settings.firstPause().toNanos();
        for (int attempt = 1; ; attempt++) {
            boolean last = attempt == ATTEMPTS || isClosing();
            try {
                receiver.post(list.json(), isClosing() ? farewell : TIMEOUT);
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

    /** Sends what waits, for some seconds; what is left then is lost. */
    @Override
    public void close() {
        buffer.close();
        closing.countDown();
        long end = System.nanoTime() + farewell.toNanos();
        try {
            if (collector.join(farewell)) {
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
