package dev.kaptan.client.event;

import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.event.EventBacklog.PendingEvent;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.plugin.controller.EventType;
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

import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Writes Events in the background, in batches. The Events of one object are written in order, and
 * those of different objects concurrently. Callers never block or see an error. Events that
 * overflow the queue or that the server rejects are dropped and counted in {@code events.dropped}.
 * The queue holds more than client-go's 1,000 events, so that a Deployment of 2,000 Pods does not
 * overflow it.
 */
public final class EventRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);
    static final int QUEUE_CAPACITY = 10_000;
    private static final int BATCH_SIZE = 128;
    private static final int CONCURRENT_WRITES = 4;
    private static final int NOT_FOUND = 404;

    private final EventSink sink;
    private final String component;
    private final String host;
    private final EventBacklog backlog;
    private final Counter dropped;
    private final Counter skipped;
    private final AtomicBoolean overflowing;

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
        this.backlog = new EventBacklog(QUEUE_CAPACITY, clock);
        this.overflowing = new AtomicBoolean();

        this.dropped = meters.counter("events.dropped");
        this.skipped = meters.counter("informer.skipped.objects");
        this.writer = BlockingIoThreads.builder().name(component + "-events").start(this::write);
    }

    private EventRecorder(EventRecorder shared, String component, EventSink sink) {
        this.sink = sink;
        this.component = component;
        this.host = shared.host;
        this.backlog = shared.backlog;
        this.overflowing = shared.overflowing;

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
        if (backlog.add(event, sink)) {
            return;
        }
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
        return backlog.isIdle();
    }

    private void write() {
        var threads = BlockingIoThreads.perTask(component + "-events");
        try {
            while (true) {
                var batch = backlog.nextBatch(BATCH_SIZE);
                write(batch, threads);
                if (batch.size() < BATCH_SIZE) {
                    overflowing.set(false);
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
    }

    private void write(List<PendingEvent> batch, ExecutorService threads)
            throws InterruptedException {
        var lanes = batch.stream().collect(Collectors.groupingBy(EventRecorder::lane)).values();
        if (lanes.size() == 1) {
            writeInOrder(batch);
        } else {
            threads.invokeAll(
                    lanes.stream()
                            .map(lane -> Executors.callable(() -> writeInOrder(lane)))
                            .toList());
        }
    }

    private static int lane(PendingEvent event) {
        return Math.floorMod(
                Objects.hashCode(event.content().regarding().getName()), CONCURRENT_WRITES);
    }

    private void writeInOrder(List<PendingEvent> events) {
        for (var event : events) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            try {
                createOrUpdate(event);
            } catch (RuntimeException rejected) {
                dropped.increment();
                LOG.debug("Failed to write event {}: {}", event.name(), rejected.getMessage());
            }
        }
    }

    private void createOrUpdate(PendingEvent pending) {
        var event = toApiEvent(pending);
        if (!pending.exists()) {
            pending.sink().create(event);
            return;
        }
        try {
            pending.sink().repeat(event);
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != NOT_FOUND) {
                throw rejected;
            }
            pending.sink().create(event); // it expired or was dropped; the new one keeps the count
        }
    }

    private Event toApiEvent(PendingEvent pending) {
        var event = pending.content();
        return new EventBuilder()
                .withNewMetadata()
                .withNamespace(namespace(event))
                .withName(pending.name())
                .endMetadata()
                .withInvolvedObject(event.regarding())
                .withType(event.type() == EventType.NORMAL ? "Normal" : "Warning")
                .withReason(event.reason())
                .withMessage(event.message())
                .withNewSource(event.source(), host.isEmpty() ? null : host)
                .withReportingComponent(event.source())
                .withReportingInstance(host)
                .withFirstTimestamp(ApiTimestamps.seconds(pending.first()))
                .withLastTimestamp(ApiTimestamps.seconds(pending.last()))
                .withCount(pending.count())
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
