package dev.kaptan.client.trace;

import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;

import org.jspecify.annotations.Nullable;

/** Writes spans. The API server writes the first one, under the ids that are computed here, too. */
final class SpanRecordingPodTracer implements PodTracer, AutoCloseable {

    private static final int TRACE_ID = 32;
    private static final int SPAN_ID = 16;

    private final Tracer tracer;
    private final Runnable end;

    /**
     * @param end sends what is left, for some seconds at most
     */
    SpanRecordingPodTracer(Tracer tracer, Runnable end) {
        this.tracer = tracer;
        this.end = end;
    }

    @Override
    public void close() {
        end.run();
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T of(
            TracedPod pod, String name, TracedOperation<T, X> work) throws X {
        var span =
                tracer.spanBuilder()
                        .name(name)
                        .tag("k8s.namespace.name", pod.namespace())
                        .tag("k8s.pod.name", pod.name())
                        .tag("k8s.pod.uid", pod.uid());
        TraceContext first = first(pod.uid());
        if (first == null) {
            span.setNoParent();
        } else if (pod.settled()) {
            span.setNoParent().addLink(new Link(first));
        } else {
            span.setParent(first);
        }
        return during(span.start(), work);
    }

    /** Null for Pods of files on a node, whose ids may have any form. */
    private @Nullable TraceContext first(String uid) {
        String trace = uid.replace("-", "");
        if (trace.length() != TRACE_ID) {
            return null;
        }
        String span = trace.substring(0, SPAN_ID);
        return tracer.traceContextBuilder()
                .traceId(trace)
                .parentId(span)
                .spanId(span)
                .sampled(true)
                .build();
    }

    @Override
    public <T extends @Nullable Object, X extends Throwable> T part(String name, TracedOperation<T, X> work)
            throws X {
        Span whole = tracer.currentSpan();
        return whole == null
                ? work.run()
                : during(tracer.spanBuilder().setParent(whole.context()).name(name).start(), work);
    }

    private <T extends @Nullable Object, X extends Throwable> T during(Span span, TracedOperation<T, X> work)
            throws X {
        try (var scope = tracer.withSpan(span)) {
            return work.run();
        } catch (Throwable e) {
            span.error(e);
            throw e;
        } finally {
            span.end();
        }
    }
}
