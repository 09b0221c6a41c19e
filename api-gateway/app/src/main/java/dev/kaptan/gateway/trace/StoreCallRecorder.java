package dev.kaptan.gateway.trace;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** What one request does in the store. */
public final class StoreCallRecorder {

    private static final ScopedValue<StoreCallRecorder> CURRENT = ScopedValue.newInstance();

    /** The deletion of a whole collection makes a call for each object. */
    private static final int MOST_CALLS = 100;

    /**
     * A call to the store.
     *
     * @param operation such as {@code create}
     */
    record StoreCall(String operation, Instant start, Instant end) {}

    private final InstantSource clock;
    private final List<StoreCall> calls = new ArrayList<>();
    private byte @Nullable [] pod;

    StoreCallRecorder(InstantSource clock) {
        this.clock = clock;
    }

    /** Notes a call that has just ended, where the request of this thread is traced. */
    public static void ended(String operation, long nanos) {
        if (CURRENT.isBound()) {
            CURRENT.get().add(operation, nanos);
        }
    }

    private synchronized void add(String operation, long nanos) {
        if (calls.size() < MOST_CALLS) {
            Instant end = clock.instant();
            calls.add(new StoreCall(operation, end.minusNanos(nanos), end));
        }
    }

    /** Notes the JSON of a Pod that is about to be stored. */
    static void stores(byte[] pod) {
        if (CURRENT.isBound()) {
            CURRENT.get().keep(pod);
        }
    }

    private synchronized void keep(byte[] stored) {
        pod = stored;
    }

    /** Notes what happens while {@code serving} runs. */
    <T extends @Nullable Object> T during(Supplier<T> serving) {
        return ScopedValue.where(CURRENT, this).call(serving::get);
    }

    synchronized List<StoreCall> calls() {
        return List.copyOf(calls);
    }

    /** The Pod that was stored last; null for none. */
    synchronized byte @Nullable [] pod() {
        return pod;
    }
}
