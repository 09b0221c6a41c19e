package dev.kaptan.client.trace;

import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;

import org.jspecify.annotations.Nullable;

/**
 * Records operations on Pods as spans. The API server writes each Pod's root span; both sides
 * derive its IDs from the Pod's UID.
 */
public final class SpanRecordingPodTracer implements PodTracer, AutoCloseable {

    private static final int TRACE_ID_LENGTH = 32;
    private static final int SPAN_ID_LENGTH = 16;

    private final Tracer tracer;
    private final Runnable end;

    /**
     * @param end flushes the remaining spans, waiting a few seconds at most
     */
    public SpanRecordingPodTracer(Tracer tracer, Runnable end) {
        this.tracer = tracer;
        this.end = end;
    }

    @Override
    public void close() {
        end.run();
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T trace(
            TracedPod pod, String name, TracedOperation<T, X> tracedOperation) throws X {
        var span =
                tracer.spanBuilder()
                        .name(name)
                        .tag("k8s.namespace.name", pod.namespace())
                        .tag("k8s.pod.name", pod.name())
                        .tag("k8s.pod.uid", pod.uid());
        TraceContext first = rootContext(pod.uid());
        if (first == null) {
            span.setNoParent();
        } else if (pod.settled()) {
            span.setNoParent().addLink(new Link(first));
        } else {
            span.setParent(first);
        }
        return runInSpan(span.start(), tracedOperation);
    }

    /**
     * Derives the root span's context from a Pod UID. Returns null unless the UID has 32 characters
     * besides hyphens.
     */
    private @Nullable TraceContext rootContext(String uid) {
        String trace = uid.replace("-", "");
        if (trace.length() != TRACE_ID_LENGTH) {
            return null;
        }
        String span = trace.substring(0, SPAN_ID_LENGTH);
        return tracer.traceContextBuilder()
                .traceId(trace)
                .parentId(span)
                .spanId(span)
                .sampled(true)
                .build();
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T traceChild(
            String name, TracedOperation<T, X> tracedOperation) throws X {
        Span whole = tracer.currentSpan();
        return whole == null
                ? tracedOperation.run()
                : runInSpan(
                        tracer.spanBuilder().setParent(whole.context()).name(name).start(),
                        tracedOperation);
    }

    private <T extends @Nullable Object, X extends Throwable> T runInSpan(
            Span span, TracedOperation<T, X> tracedOperation) throws X {
        try (var scope = tracer.withSpan(span)) {
            return tracedOperation.run();
        } catch (Throwable e) {
            span.error(e);
            throw e;
        } finally {
            span.end();
        }
    }
}
