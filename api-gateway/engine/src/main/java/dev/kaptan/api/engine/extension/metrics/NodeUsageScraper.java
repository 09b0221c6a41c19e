package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.service.concurrent.CoalescedCall;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * Measures one node on demand and caches the result for a few seconds. Without a recent sample, it
 * takes two samples one second apart.
 */
final class NodeUsageScraper {
    private static final Duration CACHE_TTL = Duration.ofSeconds(5);
    private static final Duration MIN_WINDOW = Duration.ofSeconds(1);
    private static final Duration MAX_WINDOW = Duration.ofMinutes(2);

    /** How long to wait before scraping an unresponsive node again. */
    private static final Duration FAILURE_BACKOFF = Duration.ofSeconds(30);

    private final Clock clock;
    private final CoalescedCall<NodeUsageWindow> call;
    private volatile @Nullable NodeUsageWindow last;
    private volatile Instant failedAt = Instant.EPOCH;

    /** Reads the node's {@code /stats/summary}. */
    interface SummarySource {
        byte[] read() throws IOException;
    }

    NodeUsageScraper(SummarySource source, Clock clock) {
        this.clock = clock;
        Supplier<NodeUsageWindow> measure = () -> measure(source);
        this.call = CoalescedCall.ofBlocking(measure);
    }

    /**
     * Returns the node's usage, scraping the node unless a recent result is cached.
     *
     * @throws UncheckedIOException if the node does not respond
     */
    NodeUsageWindow get() {
        var known = recent();
        return known == null ? call.get() : known;
    }

    /**
     * Returns the cached measurement, or null if it has expired.
     *
     * @throws UncheckedIOException if the last scrape failed recently
     */
    private @Nullable NodeUsageWindow recent() {
        if (failedAt.plus(FAILURE_BACKOFF).isAfter(clock.instant())) {
            throw new UncheckedIOException(new IOException("the node recently failed to respond"));
        }
        var known = last;
        return known != null && age(known).compareTo(CACHE_TTL) < 0 ? known : null;
    }

    private Duration age(NodeUsageWindow known) {
        return Duration.between(known.at(), clock.instant());
    }

    /** Scrapes the node, unless another caller has just done so. Never runs concurrently. */
    private NodeUsageWindow measure(SummarySource source) {
        var recent = recent();
        if (recent != null) {
            return recent;
        }
        var known = last;
        var before =
                known != null && age(known).compareTo(MAX_WINDOW) < 0 ? known.now() : first(source);
        var measured = new NodeUsageWindow(before, sample(source));
        last = measured;
        return measured;
    }

    private NodeSample first(SummarySource source) {
        var sample = sample(source);
        try {
            Thread.sleep(MIN_WINDOW);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new IOException("interrupted", stopping));
        }
        return sample;
    }

    private NodeSample sample(SummarySource source) {
        try {
            return NodeSample.of(source.read(), clock.instant());
        } catch (IOException e) {
            failedAt = clock.instant();
            throw new UncheckedIOException(e);
        }
    }
}
