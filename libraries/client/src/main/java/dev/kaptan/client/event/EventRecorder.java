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

/**
 * Writes Events from a thread of its own. A caller never waits and never sees an error: what does
 * not fit into the queue, or what the server does not take, is dropped, which the meter {@code
 * events.dropped} counts. client-go queues a thousand; a Deployment of two thousand Pods says more.
 */
public final class EventRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
    static final int QUEUED = 10_000;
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
    private final Thread writer;

    /**
     * @param component stands as the event's source, such as {@code kubelet}
     * @param host the node's name, or "" for a component of the cluster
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
        this.queue = new ArrayBlockingQueue<>(QUEUED);
        this.overflowing = new AtomicBoolean();
        this.dropped = meters.counter("events.dropped");
        this.skipped = meters.counter("informer.skipped.objects");
        this.writer = BlockingIoThreads.builder().name(component + "-events").start(this::write);
    }

    /** An event and where it goes. */
    private record QueuedEvent(ObjectEvent event, EventSink sink) {}

    private EventRecorder(EventRecorder shared, String component, EventSink sink) {
        this.sink = sink;
        this.component = component;
        this.host = shared.host;
        this.clock = shared.clock;
        this.correlator = shared.correlator;
        this.queue = shared.queue;
        this.overflowing = shared.overflowing;
        this.dropped = shared.dropped;
        this.skipped = shared.skipped;
        this.writer = shared.writer;
    }

    /** Records by the same thread, with another source; one is closed with the other. */
    public EventRecorder as(String source) {
        return as(source, sink);
    }

    /** The same for a part of the component that writes as a user of its own. */
    public EventRecorder as(String source, EventSink own) {
        return new EventRecorder(this, source, own);
    }

    /** Records that something ordinary happened to an object. */
    public void normal(HasMetadata object, String reason, String message) {
        record(ObjectReferences.to(object), EventType.NORMAL, reason, message);
    }

    /** Records that something may be wrong with an object. */
    public void warning(HasMetadata object, String reason, String message) {
        record(ObjectReferences.to(object), EventType.WARNING, reason, message);
    }

    /** Records for a reference, such as one with the {@code fieldPath} of a container. */
    public void record(ObjectReference regarding, EventType type, String reason, String message) {
        var event = new ObjectEvent(component, regarding, type, reason, message);
        if (queue.offer(new QueuedEvent(event, sink))) {
            return;
        }
        dropped.increment();
        if (overflowing.compareAndSet(false, true)) {
            LOG.warn("events are dropped until some of the {} that wait are written", QUEUED);
        }
    }

    /** Where the informers of this component report what they skip. */
    public SkippedObjectListener skips() {
        return new SkippedObjectReporter(this, skipped);
    }

    private void write() {
        try {
            while (true) {
                write(queue.take());
                overflowing.set(queue.remainingCapacity() == 0);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(QueuedEvent told) {
        var event = told.event();
        var now = clock.instant();
        try {
            switch (correlator.judge(event, now)) {
                case EventCorrelator.CorrelationResult.NewEvent(var fresh, var series) ->
                        create(told.sink(), fresh, series, now);
                case EventCorrelator.CorrelationResult.RepeatedEvent(var repeated, var name, var series) ->
                        repeat(told.sink(), repeated, name, series, now);
                case EventCorrelator.CorrelationResult.RateLimited tooMany ->
                        LOG.debug("event dropped, its object has too many: {}", event.message());
            }
        } catch (RuntimeException refused) {
            dropped.increment();
            LOG.debug("event not written: {}: {}", event.reason(), refused.getMessage());
        }
    }

    private void repeat(
            EventSink sink, ObjectEvent event, String name, EventCorrelator.RecordedSeries series, Instant now) {
        try {
            sink.repeat(onWire(event, name, series, now));
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != NOT_FOUND) {
                throw refused;
            }
            create(sink, event, series, now); // it expired, and still tells how often it happened
        }
    }

    private void create(EventSink sink, ObjectEvent event, EventCorrelator.RecordedSeries series, Instant now) {
        long nanos = now.getEpochSecond() * 1_000_000_000L + now.getNano();
        var name = event.regarding().getName() + "." + Long.toHexString(nanos);
        sink.create(onWire(event, name, series, now));
        correlator.created(series, name);
    }

    private Event onWire(ObjectEvent event, String name, EventCorrelator.RecordedSeries series, Instant now) {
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

    /** Events of objects without a namespace go where upstream's clients put them. */
    private static String namespace(ObjectEvent event) {
        var namespace = event.regarding().getNamespace();
        return namespace == null || namespace.isEmpty() ? "default" : namespace;
    }

    /** Stops writing; what still waits is dropped. */
    @Override
    public void close() {
        writer.interrupt();
    }
}
