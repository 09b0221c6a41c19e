package dev.kaptan.robustness.traffic;

import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.history.WatchSession;
import dev.kaptan.robustness.model.ModelRequest;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Records the calls and watches of a round. Clients stop when it reaches its size limit. */
public final class HistoryRecorder {

    private static final int MAX_CALLS = 50_000;

    private final long origin;
    private final ConcurrentLinkedQueue<RecordedCall> calls = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<WatchSession> watches = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private final AtomicLong newestRevision;

    /** Creates a recorder. {@code origin} is time zero of the clock that all rounds share. */
    public HistoryRecorder(long origin, long revision) {
        this.origin = origin;
        this.newestRevision = new AtomicLong(revision);
    }

    public long now() {
        return System.nanoTime() - origin;
    }

    /** Sends the request and records the call. */
    public CallOutcome call(
            String name,
            String member,
            MemberClient client,
            ModelRequest request,
            Duration timeout) {
        long start = now();
        var outcome = client.call(request, timeout);
        calls.add(new RecordedCall(name, member, request, start, now(), outcome));
        size.incrementAndGet();
        if (outcome instanceof CallOutcome.Succeeded(long revision, var response)) {
            observeRevision(revision);
        }
        return outcome;
    }

    public void add(WatchSession watch) {
        watches.add(watch);
    }

    void observeRevision(long revision) {
        newestRevision.accumulateAndGet(revision, Math::max);
    }

    /** Returns the highest revision in any response so far. */
    public long newestRevision() {
        return newestRevision.get();
    }

    boolean isFull() {
        return size.get() >= MAX_CALLS;
    }

    public List<RecordedCall> calls() {
        return List.copyOf(calls);
    }

    public List<WatchSession> watches() {
        return List.copyOf(watches);
    }
}
