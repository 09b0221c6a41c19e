package dev.kaptan.gateway.reload;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A cached value computed from a changing source. It is recomputed when the source returns another
 * instance.
 */
public final class DerivedValue<S, T> implements Supplier<T> {

    private record CachedResult<S, T>(S source, T value) {}

    private final Supplier<S> source;
    private final Function<S, T> mapper;
    private volatile CachedResult<S, T> latest;

    public DerivedValue(Supplier<S> source, Function<S, T> mapper) {
        this.source = source;
        this.mapper = mapper;
        this.latest = compute(source.get());
    }

    private CachedResult<S, T> compute(S now) {
        return new CachedResult<>(now, mapper.apply(now));
    }

    @Override
    @SuppressWarnings(
            "ReferenceEquality") // identity comparison, because this runs for every request
    public T get() {
        S now = source.get();
        CachedResult<S, T> known = latest;
        if (known.source() != now) {
            known = compute(now);
            latest = known;
        }
        return known.value();
    }
}
