package dev.kaptan.differential.scenario;

import dev.kaptan.differential.Difference;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.UpstreamControlPlane;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/** Runs scenarios on Kaptan and then on upstream, as many at once as do not disturb each other. */
final class LiveComparison {
    private static final int CONCURRENT_SCENARIOS = 48;

    private final KaptanRunner kaptan;
    private final UpstreamRunner upstream;
    private final int attempts;
    private final Semaphore permits = new Semaphore(CONCURRENT_SCENARIOS, true);

    /** What upstream did in a scenario, and the differences that have no stated reason. */
    record Result(Scenario scenario, List<Observation> upstream, List<Difference> differences) {}

    /**
     * @param attempts how often a scenario that differs is run. Controllers read from caches, so on
     *     a busy host either side may take a detour that leaves a trace, such as an Event.
     */
    LiveComparison(KaptanRunner kaptan, UpstreamRunner upstream, int attempts) {
        this.kaptan = kaptan;
        this.upstream = upstream;
        this.attempts = attempts;
    }

    /** Returns the results, starting with that of the setup. */
    List<Result> run(List<Scenario> scenarios) throws InterruptedException, ExecutionException {
        var results = new ArrayList<>(List.of(attempt(Scenario.SETUP)));
        var nodesCounted =
                new CountDownLatch((int) scenarios.stream().filter(Scenario::countsNodes).count());
        var order =
                Comparator.comparing(Scenario::countsNodes)
                        .thenComparing(Scenario::totalWait)
                        .reversed();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var running = new ArrayList<Future<Result>>();
            for (var scenario : scenarios.stream().sorted(order).toList()) {
                if (scenario.createsNodes()) {
                    running.add(
                            threads.submit(() -> {
                                nodesCounted.await();
                                return compare(scenario);
                            }));
                    continue;
                }
                permits.acquire();
                running.add(
                        threads.submit(() -> {
                            try {
                                return compare(scenario);
                            } finally {
                                permits.release();
                                if (scenario.countsNodes()) {
                                    nodesCounted.countDown();
                                }
                            }
                        }));
            }
            for (var each : running) {
                results.add(each.get());
            }
        }
        return results;
    }

    private Result compare(Scenario scenario) throws InterruptedException {
        var result = attempt(scenario);
        for (int done = 1; done < attempts && !result.differences().isEmpty(); done++) {
            System.out.println("Running again after " + result.differences().getFirst());
            result = attempt(scenario);
        }
        return result;
    }

    private Result attempt(Scenario scenario) throws InterruptedException {
        var ours = kaptan.run(scenario);
        var theirs = upstream.run(scenario, ours);
        return new Result(
                scenario, theirs, scenario.compare(UpstreamControlPlane.release(), theirs, ours));
    }
}
