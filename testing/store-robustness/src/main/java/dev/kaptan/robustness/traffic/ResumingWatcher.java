package dev.kaptan.robustness.traffic;

import dev.kaptan.robustness.client.ClientWatchStream;
import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.history.WatchDelivery;
import dev.kaptan.robustness.history.WatchSession;
import dev.kaptan.robustness.history.WatchSession.EventFilter;
import dev.kaptan.robustness.model.KeySpan;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Watches each member in rotation. Drops connections at random and resumes after the last revision
 * it received. Stops once it has received everything up to a given revision.
 */
public final class ResumingWatcher implements Runnable {

    private static final long POLL_MILLIS = 200;

    /** How long a stream may ignore progress requests before it is considered disconnected. */
    private static final long PROGRESS_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final String name;
    private final WatchBehavior watchBehavior;
    private final List<ClusterMember> members;
    private final HistoryRecorder recorder;
    private final SplittableRandom random;
    private final KeySpan span;
    private long next;
    private int memberIndex;
    private volatile long goal = Long.MAX_VALUE;
    private volatile boolean complete;
    private volatile boolean abandoned;

    /**
     * Creates a watcher.
     *
     * @param members the members to watch, in rotation
     * @param next the first revision to watch from
     */
    public ResumingWatcher(
            String name,
            KeySpan span,
            WatchBehavior watchBehavior,
            List<ClusterMember> members,
            long next,
            HistoryRecorder recorder,
            SplittableRandom random) {
        this.name = name;
        this.span = span;
        this.watchBehavior = watchBehavior;
        this.members = members;
        this.next = next;
        this.recorder = recorder;
        this.random = random;
    }

    /**
     * A watcher's event filter, whether it requests previous values, and whether it drops
     * connections deliberately.
     */
    public record WatchBehavior(EventFilter filter, boolean previous, boolean dropsConnections) {}

    public String name() {
        return name;
    }

    /** Stops the watcher once it has received everything up to the revision. */
    public void finishAt(long revision) {
        goal = revision;
    }

    public boolean isComplete() {
        return complete;
    }

    /** Stops the watcher immediately. */
    public void abandon() {
        abandoned = true;
    }

    @Override
    public void run() {
        try {
            while (!complete && !abandoned) {
                watchOnce(members.get(memberIndex));
                memberIndex = (memberIndex + 1) % members.size();
                Thread.sleep(100);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void watchOnce(ClusterMember member) throws InterruptedException {
        long start = next;
        var deliveries = new ArrayList<WatchDelivery>();
        var desired =
                new ClientWatchStream.WatchOptions(
                        span, start, watchBehavior.filter(), watchBehavior.previous());
        try (var client = new MemberClient(member.port());
                var stream = new ClientWatchStream(client, recorder::now, desired)) {
            follow(stream, deliveries);
        }
        if (!deliveries.isEmpty()) {
            recorder.add(
                    new WatchSession(
                            name,
                            member.name(),
                            span,
                            start,
                            watchBehavior.filter(),
                            watchBehavior.previous(),
                            complete ? goal : 0,
                            deliveries));
        }
    }

    private void follow(ClientWatchStream stream, List<WatchDelivery> deliveries)
            throws InterruptedException {
        long lastMessageAt = recorder.now();
        long limit = watchBehavior.dropsConnections() ? 1 + random.nextInt(60) : Integer.MAX_VALUE;
        while (!abandoned && !stream.hasEnded() && deliveries.size() < limit) {
            var delivery = stream.poll(POLL_MILLIS);
            if (delivery == null) {
                if (recorder.now() - lastMessageAt > PROGRESS_TIMEOUT_NANOS) {
                    return;
                }
                stream.requestProgress();
                continue;
            }
            lastMessageAt = recorder.now();
            deliveries.add(delivery);
            if (advance(delivery)) {
                return;
            }
        }
    }

    /** Processes a message and returns whether the watch has ended. */
    private boolean advance(WatchDelivery delivery) {
        switch (delivery) {
            case WatchDelivery.Created created -> {}
            case WatchDelivery.Events(long at, var changes) ->
                    next = Math.max(next, changes.getLast().revision() + 1);
            case WatchDelivery.Progress(long at, long revision) ->
                    next = Math.max(next, revision + 1);
            case WatchDelivery.Canceled(long at, long compacted, var reason) -> {
                next = Math.max(next, compacted);
                return true;
            }
        }
        recorder.observeRevision(next - 1);
        complete = next > goal;
        return complete;
    }
}
