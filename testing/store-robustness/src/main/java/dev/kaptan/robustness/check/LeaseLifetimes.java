package dev.kaptan.robustness.check;

import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.history.OperationHistory;
import dev.kaptan.robustness.history.RecordedCall;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Determines when a lease was certainly alive and when it may have expired. */
final class LeaseLifetimes {

    private final Map<Long, List<RecordedCall>> calls = new HashMap<>();
    private final Map<Long, Long> granted = new HashMap<>();

    LeaseLifetimes(OperationHistory history) {
        granted.putAll(history.before().leases());
        Stream.concat(history.pending().stream(), history.calls().stream()).forEach(this::index);
    }

    /** Returns all leases that may exist, with their TTL in seconds. */
    Map<Long, Long> granted() {
        return granted;
    }

    /**
     * Returns whether the lease may have expired by {@code time}, because no renewal is known
     * within its TTL.
     */
    boolean mayHaveExpired(long lease, long time) {
        return callsOf(lease).stream()
                .filter(call -> call.end() <= time)
                .mapToLong(LeaseLifetimes::aliveUntil)
                .allMatch(until -> until <= time);
    }

    /** Returns whether the lease certainly existed from {@code start} to {@code end}. */
    boolean isCertainlyAlive(long lease, long start, long end) {
        boolean known =
                callsOf(lease).stream().anyMatch(call -> isGrant(call) && call.end() < start);
        boolean revoked =
                callsOf(lease).stream()
                        .filter(call -> call.request() instanceof ModelRequest.LeaseRevoke)
                        .filter(call -> !(call.outcome() instanceof CallOutcome.Rejected))
                        .anyMatch(call -> call.start() <= end);
        return known
                && !revoked
                && callsOf(lease).stream()
                        .filter(call -> call.end() < start)
                        .anyMatch(call -> aliveUntil(call) > end);
    }

    /** Returns the call that successfully revoked the lease before {@code time}, or null. */
    @Nullable RecordedCall revokedBefore(long lease, long time) {
        return callsOf(lease).stream()
                .filter(call -> call.request() instanceof ModelRequest.LeaseRevoke)
                .filter(call -> call.outcome() instanceof CallOutcome.Succeeded)
                .filter(call -> call.end() < time)
                .findFirst()
                .orElse(null);
    }

    private void index(RecordedCall call) {
        switch (call.request()) {
            case ModelRequest.LeaseGrant(long id, long ttl) -> {
                granted.put(id, ttl);
                add(id, call);
            }
            case ModelRequest.LeaseRevoke(long id) -> add(id, call);
            case ModelRequest.LeaseKeepAlive(long id) -> add(id, call);
            case ModelRequest.Operation operation -> {}
            case ModelRequest.Compact compact -> {}
        }
    }

    private void add(long lease, RecordedCall call) {
        calls.computeIfAbsent(lease, each -> new ArrayList<>()).add(call);
    }

    private List<RecordedCall> callsOf(long lease) {
        return calls.getOrDefault(lease, List.of());
    }

    private static boolean isGrant(RecordedCall call) {
        return call.outcome()
                instanceof CallOutcome.Succeeded(var revision, ModelResponse.LeaseGranted done);
    }

    /**
     * Returns the time until which a grant or renewal keeps its lease alive: the call's start plus
     * the TTL.
     */
    private static long aliveUntil(RecordedCall call) {
        if (call.outcome() instanceof CallOutcome.Succeeded(long revision, var modelResponse)) {
            return switch (modelResponse) {
                case ModelResponse.LeaseGranted(long id, long ttl) ->
                        call.start() + TimeUnit.SECONDS.toNanos(ttl);
                case ModelResponse.LeaseKeptAlive(long ttl) when ttl > 0 ->
                        call.start() + TimeUnit.SECONDS.toNanos(ttl);
                default -> Long.MIN_VALUE;
            };
        }
        return Long.MIN_VALUE;
    }
}
