package dev.kaptan.api.engine.registry.metrics;

import dev.kaptan.service.concurrent.CoalescedCall;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * Measures one node when asked. The last answer serves for some seconds; of a node that nobody
 * asked about for long two samples are taken a second apart.
 */
final class NodeUsageScraper {
    private static final Duration FRESH = Duration.ofSeconds(5);
    private static final Duration SHORTEST_WINDOW = Duration.ofSeconds(1);
    private static final Duration LONGEST_WINDOW = Duration.ofMinutes(2);

    /** A node that did not answer is not waited for again so soon. */
    private static final Duration SPARED = Duration.ofSeconds(30);

    private final Clock clock;
    private final CoalescedCall<NodeMeasurement> call;
    private volatile @Nullable NodeMeasurement last;
    private volatile Instant failedAt = Instant.EPOCH;

    /** Reads the node's {@code /stats/summary}. */
    interface SummarySource {
        byte[] read() throws IOException;
    }

    NodeUsageScraper(SummarySource source, Clock clock) {
        this.clock = clock;
        Supplier<NodeMeasurement> measure = () -> measure(source);
        this.call = CoalescedCall.ofBlocking(measure);
    }

    /**
     * @throws UncheckedIOException if the node does not answer
     */
    NodeMeasurement get() {
        var known = recent();
        return known == null ? call.get() : known;
    }

    /**
     * What was measured a moment ago; null if that is long past.
     *
     * @throws UncheckedIOException if the node did not answer then
     */
    private @Nullable NodeMeasurement recent() {
        if (failedAt.plus(SPARED).isAfter(clock.instant())) {
            throw new UncheckedIOException(new IOException("it did not answer a moment ago"));
        }
        var known = last;
        return known != null && age(known).compareTo(FRESH) < 0 ? known : null;
    }

    private Duration age(NodeMeasurement known) {
        return Duration.between(known.at(), clock.instant());
    }

    /** Runs once at a time; others may have asked the node since the caller looked. */
    private NodeMeasurement measure(SummarySource source) {
        var recent = recent();
        if (recent != null) {
            return recent;
        }
        var known = last;
        var before =
                known != null && age(known).compareTo(LONGEST_WINDOW) < 0
                        ? known.now()
                        : first(source);
        var measured = new NodeMeasurement(before, sample(source));
        last = measured;
        return measured;
    }

    private NodeSample first(SummarySource source) {
        var sample = sample(source);
        try {
            Thread.sleep(SHORTEST_WINDOW);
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
