package dev.kaptan.robustness.faults;

import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.testing.Polling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Clients that write continuously and fail over to the next member when one does not respond. */
final class ContinuousWriters implements AutoCloseable {

    static final String PREFIX = "w/";

    private static final AtomicInteger RUN = new AtomicInteger();
    private static final Duration DEFAULT_ATTEMPT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int PAUSE_MILLIS = 5;

    private final String prefix = PREFIX + RUN.incrementAndGet() + "/";
    private final List<ClusterMember> members;
    private final Duration attempt;
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final AtomicIntegerArray written;
    private final AtomicInteger retried = new AtomicInteger();
    private final AtomicInteger abandoned = new AtomicInteger();
    private final AtomicLong longestStall = new AtomicLong();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> running = new ArrayList<>();
    private volatile boolean stopped;

    /** Creates clients with a short per-attempt timeout. */
    ContinuousWriters(List<ClusterMember> members, int clients) {
        this(members, clients, DEFAULT_ATTEMPT_TIMEOUT);
    }

    /**
     * @param attempt how long to wait for a member's response
     */
    ContinuousWriters(List<ClusterMember> members, int clients, Duration attempt) {
        this.members = List.copyOf(members);
        this.attempt = attempt;
        this.written = new AtomicIntegerArray(clients);
        for (int i = 0; i < clients; i++) {
            int client = i;
            running.add(
                    threads.submit(() -> {
                        write(client);
                        return null;
                    }));
        }
    }

    /** Returns the revision of every acknowledged write. */
    Map<String, Long> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    /** Returns the number of calls that got no response and were retried. */
    int retried() {
        return retried.get();
    }

    /** Returns the number of writes that failed despite all retries. */
    int abandoned() {
        return abandoned.get();
    }

    /** Returns the longest time that any client waited between two responses. */
    long longestStallMillis() {
        return TimeUnit.NANOSECONDS.toMillis(longestStall.get());
    }

    /** Waits until each client has made the given number of further writes. */
    void awaitEach(int more) throws InterruptedException {
        int[] goals = new int[written.length()];
        for (int i = 0; i < goals.length; i++) {
            goals[i] = written.get(i) + more;
        }
        Polling.await("writes by every client", TIMEOUT)
                .until(() ->
                        IntStream.range(0, goals.length).allMatch(i -> written.get(i) >= goals[i]));
    }

    /** Stops the clients, and fails if any of them threw an exception. */
    @Override
    public void close() {
        stopped = true;
        threads.close();
        for (var each : running) {
            if (each.state() == Future.State.FAILED) {
                throw new AssertionError("a client failed", each.exceptionNow());
            }
        }
    }

    private void write(int number) throws InterruptedException {
        var clients = new ArrayList<MemberClient>();
        members.forEach(member -> clients.add(new MemberClient(member.port())));
        try {
            int at = number;
            long before = System.nanoTime();
            for (int i = 0; !stopped; i++) {
                var key = prefix + number + "/" + i;
                var put = new ModelRequest.Put(key, key, 0, false);
                long deadline = System.nanoTime() + TIMEOUT.toNanos();
                while (!acknowledged.containsKey(key)) {
                    var client = clients.get(at % clients.size());
                    if (client.call(put, attempt)
                            instanceof CallOutcome.Succeeded(long revision, var response)) {
                        acknowledged.put(key, revision);
                    } else if (System.nanoTime() > deadline) {
                        abandoned.incrementAndGet();
                        return;
                    } else {
                        retried.incrementAndGet();
                        client.reconnect();
                        at++;
                        Thread.sleep(PAUSE_MILLIS);
                    }
                }
                long now = System.nanoTime();
                longestStall.accumulateAndGet(now - before, Math::max);
                before = now;
                written.incrementAndGet(number);
                Thread.sleep(PAUSE_MILLIS);
            }
        } finally {
            clients.forEach(MemberClient::close);
        }
    }
}
