package dev.kaptan.gateway.reload;

import java.util.function.Function;
import java.util.function.Supplier;

/** What is made of a value that may change; made anew once that is another one. */
public final class DerivedValue<S, T> implements Supplier<T> {

    private record CachedResult<S, T>(S source, T value) {}

    private final Supplier<S> source;
    private final Function<S, T> maker;
    private volatile CachedResult<S, T> newest;

    public DerivedValue(Supplier<S> source, Function<S, T> maker) {
        this.source = source;
        this.maker = maker;
        this.newest = made(source.get());
    }

    private CachedResult<S, T> made(S now) {
        return new CachedResult<>(now, maker.apply(now));
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // it is called for each request
    public T get() {
        S now = source.get();
        CachedResult<S, T> known = newest;
        if (known.source() != now) {
            known = made(now);
            newest = known;
        }
        return known.value();
    }
}
