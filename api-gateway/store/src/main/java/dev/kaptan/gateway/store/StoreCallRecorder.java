package dev.kaptan.gateway.store;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Records the store calls of one request for tracing. */
public final class StoreCallRecorder {

    private static final ScopedValue<StoreCallRecorder> CURRENT = ScopedValue.newInstance();

    /** Limits the recorded calls, because a deletecollection makes one per object. */
    private static final int MAX_CALLS = 100;

    /**
     * A call to the store.
     *
     * @param operation such as {@code create}
     */
    public record StoreCall(String operation, Instant start, Instant end) {}

    private final InstantSource clock;
    private final List<StoreCall> calls = new ArrayList<>();
    private byte @Nullable [] pod;

    public StoreCallRecorder(InstantSource clock) {
        this.clock = clock;
    }

    /** Records a call that has just ended, if the current thread's request is traced. */
    public static void recordCall(String operation, long nanos) {
        if (CURRENT.isBound()) {
            CURRENT.get().add(operation, nanos);
        }
    }

    private synchronized void add(String operation, long nanos) {
        if (calls.size() < MAX_CALLS) {
            Instant end = clock.instant();
            calls.add(new StoreCall(operation, end.minusNanos(nanos), end));
        }
    }

    /** Records the JSON of a Pod that is about to be stored. */
    public static void recordPod(byte[] pod) {
        if (CURRENT.isBound()) {
            CURRENT.get().setPod(pod);
        }
    }

    private synchronized void setPod(byte[] stored) {
        pod = stored;
    }

    /** Records the store calls made while {@code serving} runs. */
    public <T> T during(ScopedValue.CallableOp<T, IOException> serving) throws IOException {
        return ScopedValue.where(CURRENT, this).call(serving);
    }

    public synchronized List<StoreCall> calls() {
        return List.copyOf(calls);
    }

    /** Returns the JSON of the last Pod that the request stored, or null. */
    public synchronized byte @Nullable [] pod() {
        return pod;
    }
}
