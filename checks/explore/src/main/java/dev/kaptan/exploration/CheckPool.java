package dev.kaptan.exploration;

import dev.kaptan.exploration.property.Check;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.run.Explorer;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs the checks of all properties on several threads. Its methods are for one thread. */
final class CheckPool {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final PropertyChecker checker;
    private final Progress progress;
    private final BooleanSupplier isStopped;
    private final int jobs;
    private final Map<Property, Future<List<Check>>> listings = new EnumMap<>(Property.class);
    private final Map<Property, List<Check>> checks = new EnumMap<>(Property.class);

    /**
     * The checks that have not started. The properties take turns, so that a limit of time spares
     * none.
     */
    private final Deque<Deque<Check>> waiting = new ArrayDeque<>();

    private final Map<Check, Future<CheckResult>> running = new LinkedHashMap<>();
    private final Map<Check, CheckResult> results = new HashMap<>();
    private final Deque<Property> unreported = new ArrayDeque<>();

    CheckPool(PropertyChecker checker, Progress progress, int jobs, BooleanSupplier isStopped) {
        this.checker = checker;
        this.progress = progress;
        this.jobs = jobs;
        this.isStopped = isStopped;
    }

    /** Returns whether all checks have ended. If not, it was stopped, and no run is left. */
    boolean run() {
        var executor =
                Executors.newFixedThreadPool(
                        jobs, Thread.ofPlatform().daemon().name("kaptan-check-", 1).factory());
        try (executor) {
            try {
                return run(
                                executor,
                                Stream.of(Property.values()).filter(Property::hasOwnRuns).toList())
                        && run(executor, List.of(Property.DETERMINISTIC))
                        && run(executor, List.of(Property.PERMISSIONS));
            } finally {
                checker.stop();
                executor.shutdownNow();
            }
        }
    }

    private boolean run(ExecutorService executor, List<Property> properties) {
        unreported.addAll(properties);
        properties.forEach(each -> listings.put(each, executor.submit(() -> checker.checks(each))));
        try {
            while (!unreported.isEmpty() && !isStopped.getAsBoolean()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                collectListings();
                collectResults();
                start(executor);
            }
        } catch (CancellationException outOfTime) {
            return false;
        }
        return unreported.isEmpty();
    }

    private void start(ExecutorService executor) {
        while (running.size() < jobs && !waiting.isEmpty()) {
            var turn = waiting.remove();
            var check = turn.remove();
            running.put(check, executor.submit(() -> checker.run(check)));
            if (!turn.isEmpty()) {
                waiting.add(turn);
            }
        }
    }

    private int remaining() {
        return running.size() + waiting.stream().mapToInt(Deque::size).sum();
    }

    private void collectListings() {
        for (var property : List.copyOf(listings.keySet())) {
            var listing = Objects.requireNonNull(listings.get(property));
            if (listing.isDone()) {
                var listed = Explorer.resultOf(listing);
                listings.remove(property);
                checks.put(property, listed);
                if (!listed.isEmpty()) {
                    waiting.addFirst(new ArrayDeque<>(listed));
                }
            }
        }
    }

    private void collectResults() {
        for (var ended : running.values().stream().filter(Future::isDone).toList()) {
            var result = Explorer.resultOf(ended);
            running.remove(result.check());
            results.put(result.check(), result);
            progress.checked(result, remaining(), listings.isEmpty() ? estimate() : null);
        }
        while (!unreported.isEmpty()
                && checks.containsKey(unreported.peek())
                && results.keySet().containsAll(checks.get(unreported.peek()))) {
            var property = unreported.remove();
            var ofProperty = resultsOf(property).toList();
            if (!ofProperty.isEmpty()) {
                progress.finished(property, ofProperty);
            }
        }
    }

    /** Most checks take one run. */
    private Duration estimate() {
        return checker.elapsed().dividedBy(checker.runs()).multipliedBy(remaining());
    }

    private Stream<CheckResult> resultsOf(Property property) {
        return checks.getOrDefault(property, List.of()).stream()
                .flatMap(check -> Stream.ofNullable(results.get(check)));
    }

    /**
     * Returns the results in the order of the checks. After a stop, it adds what the runs so far
     * show of the last properties.
     */
    List<CheckResult> results() {
        for (var property : List.of(Property.DETERMINISTIC, Property.PERMISSIONS)) {
            try {
                var listed = checks.computeIfAbsent(property, checker::checks);
                listed.forEach(check -> results.computeIfAbsent(check, checker::run));
            } catch (CancellationException needsRuns) {
                // It is listed as unfinished.
            }
        }
        return Stream.of(Property.values())
                .flatMap(this::resultsOf)
                .map(checker::reviewed)
                .toList();
    }

    /** Returns a line for each of some properties that has not been checked in full. */
    List<String> unfinished(Set<Property> selected) {
        return selected.stream()
                .sorted()
                .flatMap(property -> {
                    var listed = checks.get(property);
                    if (listed == null) {
                        return Stream.of(property.id());
                    }
                    long left = listed.stream().filter(each -> !results.containsKey(each)).count();
                    return left == 0
                            ? Stream.empty()
                            : Stream.of(left + " checks of " + property.id());
                })
                .toList();
    }

    /**
     * Returns the properties among some whose checks were not listed, or of which none has ended.
     */
    List<Property> unreached(Set<Property> selected) {
        return selected.stream()
                .sorted()
                .filter(each ->
                        !checks.containsKey(each)
                                || (!checks.get(each).isEmpty()
                                        && resultsOf(each).findAny().isEmpty()))
                .toList();
    }

    /** Returns the number of a property's checks; null if they were not listed. */
    @Nullable Integer count(Property property) {
        return checks.containsKey(property)
                ? checks.get(property).size() + checker.overBudget(property)
                : null;
    }
}
