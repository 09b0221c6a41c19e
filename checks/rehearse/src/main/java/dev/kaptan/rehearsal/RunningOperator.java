package dev.kaptan.rehearsal;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.cluster.Poller;
import dev.kaptan.observation.process.ClientProcesses;
import dev.kaptan.observation.process.OutputTail;
import dev.kaptan.observation.settling.Sample;
import dev.kaptan.observation.settling.Settling;
import dev.kaptan.observation.timeline.TimelineEntry;
import dev.kaptan.rehearsal.cluster.RehearsalCluster;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.service.MonotonicClock;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** One life of an operator, and the wait until it has nothing left to do. */
final class RunningOperator implements AutoCloseable {

    /** How long it may be silent before its first list or watch, or keep changing objects. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_ROUNDS = 20;

    private final String name;
    private final RehearsalCluster cluster;
    private final Duration quietPeriod;
    private final AtomicLong requests = new AtomicLong();
    private final Set<String> seenWrites = new HashSet<>();
    private final ClientProcesses.Client process;
    private volatile boolean reading;
    private long position;

    /**
     * @param name such as {@code old operator}
     */
    RunningOperator(
            String name,
            String command,
            Duration quietPeriod,
            RehearsalCluster cluster,
            Tools tools) {
        this.name = name;
        this.cluster = cluster;
        this.quietPeriod = quietPeriod;
        position = cluster.timeline().position();
        cluster.deleteLeases();
        process =
                tools.start(
                        List.of("/bin/sh", "-c", command),
                        cluster.handler(name, this::observe),
                        "operator");
    }

    private ApiResponse observe(ClientRequest request, RequestInterceptor.Next next)
            throws InterruptedException {
        if (!request.info().resource().equals("leases")) {
            requests.incrementAndGet();
            if (request.info().verb().matches("list|watch")) {
                reading = true;
            }
        }
        return next.proceed();
    }

    /**
     * Returns once neither the operator nor the cluster does anything new.
     *
     * @throws UserException if the operator exits, never connects or never finishes
     */
    void settle() throws InterruptedException {
        awaitSilence();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            cluster.settle();
            if (!hasNewWrites(cluster.timeline().since(position))) {
                return;
            }
            awaitSilence();
        }
        throw failure("does not settle");
    }

    private boolean hasNewWrites(List<TimelineEntry> entries) {
        position += entries.size();
        return seenWrites.addAll(
                entries.stream()
                        .filter(TimelineEntry.Write.class::isInstance)
                        .map(TimelineEntry::summary)
                        .toList());
    }

    private void awaitSilence() throws InterruptedException {
        var poller = new Poller(new MonotonicClock());
        var settling =
                Settling.since(
                        poller.instant(),
                        new Settling.Limits(
                                quietPeriod,
                                quietPeriod.multipliedBy(2),
                                TIMEOUT.plus(quietPeriod)));
        long seen = requests.get();
        while (settling.status() == Settling.Status.WAITING) {
            poller.await();
            if (process.exitCode() != null) {
                throw failure("exited with code " + process.exitCode());
            }
            var entries = cluster.timeline().since(position);
            long count = requests.get();
            var signals = EnumSet.noneOf(Sample.Signal.class);
            Map.of(
                            Sample.Signal.GOAL_UNMET,
                            !reading,
                            Sample.Signal.CLIENT_REQUESTS,
                            count != seen,
                            Sample.Signal.CLIENT_COMPUTES,
                            process.isBusy(),
                            Sample.Signal.COMPONENTS_BUSY,
                            cluster.isBusy(),
                            Sample.Signal.STATE_CHANGED,
                            hasNewWrites(entries) || !reading)
                    .forEach((signal, present) -> {
                        if (present) {
                            signals.add(signal);
                        }
                    });
            seen = count;
            settling = settling.after(new Sample(poller.instant(), entries, signals));
        }
        if (settling.status() != Settling.Status.SETTLED) {
            throw failure(
                    reading
                            ? "does not settle"
                            : "never listed or watched anything; it must use the kubeconfig that"
                                    + " KUBECONFIG names");
        }
    }

    private UserException failure(String what) {
        var output = process.output();
        return new UserException(
                "the %s %s%s"
                        .formatted(
                                name,
                                what,
                                output.isEmpty()
                                        ? ""
                                        : ". Its last output:\n" + OutputTail.lastLines(output)));
    }

    @Override
    public void close() {
        process.close();
    }
}
