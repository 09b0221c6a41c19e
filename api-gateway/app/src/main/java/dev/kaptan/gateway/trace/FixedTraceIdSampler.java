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
 * Lets a span begin a trace with an id of one's choice, whatever the sampler says of others: the
 * other services know the id, but not whether the trace began.
 */
record FixedTraceIdSampler(Sampler others) implements Sampler {

    private static final ScopedValue<String> ID = ScopedValue.newInstance();

    /** Half of the trace's id; the clients' side of traces computes the same. */
    private static final int SPAN_ID = 16;

    /**
     * @param id 32 hexadecimal digits
     */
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
                : others.shouldSample(parent, trace, name, kind, attributes, links);
    }

    @Override
    public String getDescription() {
        return "pods," + others.getDescription();
    }

    /** Random ids, but for the first span of a chosen trace. */
    enum FixedIdGenerator implements IdGenerator {
        INSTANCE;

        @Override
        public String generateTraceId() {
            return ID.isBound() ? ID.get() : IdGenerator.random().generateTraceId();
        }

        @Override
        public String generateSpanId() {
            return ID.isBound()
                    ? ID.get().substring(0, SPAN_ID)
                    : IdGenerator.random().generateSpanId();
        }
    }
}
