package dev.kaptan.client.event;

import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes Events on a background thread. Callers never block or see an error. Events that overflow
 * the queue or that the server rejects are dropped and counted in {@code events.dropped}. The queue
 * holds more than client-go's 1,000 events, so that a Deployment of 2,000 Pods does not overflow
 * it.
 */
public final class EventRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
    static final int QUEUE_CAPACITY = 10_000;
    private static final int NOT_FOUND = 404;

    private final EventSink sink;
    private final String component;
    private final String host;
    private final InstantSource clock;
    private final EventCorrelator correlator;
    private final BlockingQueue<QueuedEvent> queue;
    private final Counter dropped;
    private final Counter skipped;
    private final AtomicBoolean overflowing;
    private final AtomicInteger unwritten;
    private final Thread writer;

    /**
     * @param component the event source, such as {@code kubelet}
     * @param host the node name, or "" for a control plane component
     */
    public EventRecorder(
            EventSink sink,
            String component,
            String host,
            InstantSource clock,
            MeterRegistry meters) {
        this.sink = sink;
        this.component = component;
        this.host = host;
        this.clock = clock;
        this.correlator = new EventCorrelator();
        this.queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
        this.overflowing = new AtomicBoolean();
        this.unwritten = new AtomicInteger();
        this.dropped = meters.counter("events.dropped");
        this.skipped = meters.counter("informer.skipped.objects");
        this.writer = BlockingIoThreads.builder().name(component + "-events").start(this::write);
    }

    private record QueuedEvent(EventContent event, EventSink sink) {}

    private EventRecorder(EventRecorder shared, String component, EventSink sink) {
        this.sink = sink;
        this.component = component;
        this.host = shared.host;
        this.clock = shared.clock;
        this.correlator = shared.correlator;
        this.queue = shared.queue;
        this.overflowing = shared.overflowing;
        this.unwritten = shared.unwritten;
        this.dropped = shared.dropped;
        this.skipped = shared.skipped;
        this.writer = shared.writer;
    }

    /**
     * Returns a recorder with a different event source. It shares this recorder's thread, so
     * closing either one closes both.
     */
    public EventRecorder withSource(String source) {
        return withSource(source, sink);
    }

    /**
     * Returns a recorder with a different event source and sink, for a subcomponent with its own
     * credentials.
     */
    public EventRecorder withSource(String source, EventSink own) {
        return new EventRecorder(this, source, own);
    }

    /** Records a Normal event for an object. */
    public void normal(HasMetadata object, String reason, String message) {
        record(ObjectReferences.to(object), EventType.NORMAL, reason, message);
    }

    /** Records a Warning event for an object. */
    public void warning(HasMetadata object, String reason, String message) {
        record(ObjectReferences.to(object), EventType.WARNING, reason, message);
    }

    /**
     * Records an event for an object reference, which may name a container in {@code fieldPath}.
     */
    public void record(ObjectReference regarding, EventType type, String reason, String message) {
        var event = new EventContent(component, regarding, type, reason, message);
        unwritten.incrementAndGet();
        if (queue.offer(new QueuedEvent(event, sink))) {
            return;
        }
        unwritten.decrementAndGet();
        dropped.increment();
        if (overflowing.compareAndSet(false, true)) {
            LOG.warn(
                    "Event queue is full ({} events); dropping events until it drains",
                    QUEUE_CAPACITY);
        }
    }

    /**
     * Returns a listener that records Events for the objects that this component's informers skip.
     */
    public SkippedObjectListener skips() {
        return new SkippedObjectReporter(this, skipped);
    }

    /** Returns whether all recorded events have been written or dropped. */
    public boolean isIdle() {
        return unwritten.get() == 0;
    }

    private void write() {
        try {
            while (true) {
                write(queue.take());
                unwritten.decrementAndGet();
                overflowing.set(queue.remainingCapacity() == 0);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(QueuedEvent queuedEvent) {
        var event = queuedEvent.event();
        var now = clock.instant();
        try {
            switch (correlator.correlate(event, now)) {
                case EventCorrelator.CorrelationResult.NewEvent(var fresh, var series) ->
                        create(queuedEvent.sink(), fresh, series, now);
                case EventCorrelator.CorrelationResult.RepeatedEvent(
                                var repeated,
                                var name,
                                var series) ->
                        repeat(queuedEvent.sink(), repeated, name, series, now);
                case EventCorrelator.CorrelationResult.RateLimited tooMany ->
                        LOG.debug(
                                "Event dropped by the per-object rate limit: {}", event.message());
            }
        } catch (RuntimeException rejected) {
            dropped.increment();
            LOG.debug("Failed to write event {}: {}", event.reason(), rejected.getMessage());
        }
    }

    private void repeat(
            EventSink sink,
            EventContent event,
            String name,
            EventCorrelator.RecordedSeries series,
            Instant now) {
        try {
            sink.repeat(toApiEvent(event, name, series, now));
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != NOT_FOUND) {
                throw rejected;
            }
            create(sink, event, series, now); // the Event expired; the new one keeps the count
        }
    }

    private void create(
            EventSink sink,
            EventContent event,
            EventCorrelator.RecordedSeries series,
            Instant now) {
        long nanos = now.getEpochSecond() * 1_000_000_000L + now.getNano();
        var name = event.regarding().getName() + "." + Long.toHexString(nanos);
        sink.create(toApiEvent(event, name, series, now));
        correlator.created(series, name);
    }

    private Event toApiEvent(
            EventContent event, String name, EventCorrelator.RecordedSeries series, Instant now) {
        return new EventBuilder()
                .withNewMetadata()
                .withNamespace(namespace(event))
                .withName(name)
                .endMetadata()
                .withInvolvedObject(event.regarding())
                .withType(event.type().wire())
                .withReason(event.reason())
                .withMessage(event.message())
                .withNewSource(event.source(), host.isEmpty() ? null : host)
                .withReportingComponent(event.source())
                .withReportingInstance(host)
                .withFirstTimestamp(ApiTimestamps.seconds(series.since()))
                .withLastTimestamp(ApiTimestamps.seconds(now))
                .withCount(series.count())
                .build();
    }

    /** Events for cluster-scoped objects go to the default namespace, as in upstream's clients. */
    private static String namespace(EventContent event) {
        var namespace = event.regarding().getNamespace();
        return namespace == null || namespace.isEmpty() ? "default" : namespace;
    }

    /** Stops writing and drops the queued events. */
    @Override
    public void close() {
        writer.interrupt();
    }
}
