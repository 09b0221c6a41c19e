package dev.kaptan.gateway.trace;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingResult;

import java.util.List;
import java.util.function.Supplier;

/**
 * A sampler that always samples traces started with a fixed ID, such as a Pod's UID. Other
 * components add spans to those traces without knowing the sampling decision. All other decisions
 * are left to the delegate.
 */
record FixedTraceIdSampler(Sampler delegate) implements Sampler {

    private static final ScopedValue<String> ID = ScopedValue.newInstance();

    /**
     * The length of the trace ID prefix that serves as the root span's ID. Client-side tracing
     * derives the same span ID.
     */
    private static final int SPAN_ID_LENGTH = 16;

    /** Runs {@code span} to start a trace with the given ID of 32 hexadecimal digits. */
    static <T> T begin(String id, Supplier<T> span) {
        return ScopedValue.where(ID, id).call(span::get);
    }

    @Override
    public SamplingResult shouldSample(
            Context parent,
            String trace,
            String name,
            SpanKind kind,
            Attributes attributes,
            List<LinkData> links) {
        return ID.isBound()
                ? SamplingResult.recordAndSample()
                : delegate.shouldSample(parent, trace, name, kind, attributes, links);
    }

    @Override
    public String getDescription() {
        return "pods," + delegate.getDescription();
    }

    /** Generates random IDs, except for the root span of a trace with a given ID. */
    enum FixedIdGenerator implements IdGenerator {
        INSTANCE;

        @Override
        public String generateTraceId() {
            return ID.isBound() ? ID.get() : IdGenerator.random().generateTraceId();
        }

        @Override
        public String generateSpanId() {
            return ID.isBound()
                    ? ID.get().substring(0, SPAN_ID_LENGTH)
                    : IdGenerator.random().generateSpanId();
        }
    }
}
