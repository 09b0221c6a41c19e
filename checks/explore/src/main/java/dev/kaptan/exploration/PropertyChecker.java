package dev.kaptan.exploration;

import dev.kaptan.exploration.judge.Judge;
import dev.kaptan.exploration.property.Check;
import dev.kaptan.exploration.property.CheckSelection;
import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.property.PropertyRules;
import dev.kaptan.exploration.property.Subject;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.run.Explorer;
import dev.kaptan.helpers.UserException;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One exploration, as the command and JUnit both drive it: the first run, then the checks of each
 * property, and at the end the notes. Thread-safe.
 *
 * <p>Methods that need runs throw {@link CancellationException} once the time is up.
 */
public final class PropertyChecker {
    private final Explorer explorer;
    private final PropertyRules rules;
    private final CheckSelection selection;
    private final InstantSource clock;
    private final Instant start;
    private final Map<Property, Integer> overBudget = new ConcurrentSkipListMap<>();

    public PropertyChecker(Explorer explorer, Subject subject, InstantSource clock) {
        this(explorer, subject, clock, clock.instant());
    }

    /**
     * @param start when the limit of time began to count
     */
    PropertyChecker(Explorer explorer, Subject subject, InstantSource clock, Instant start) {
        this.explorer = explorer;
        rules = new PropertyRules(subject);
        selection = subject.selection();
        this.clock = clock;
        this.start = start;
    }

    public FirstRun firstRun() {
        return decide(Property.PERMISSIONS.id(), rules::firstRun);
    }

    /**
     * Returns the selected checks of a property. Those without {@link Property#hasOwnRuns} depend
     * on the checks that have run before.
     *
     * @throws UserException if the check to replay does not exist
     */
    public List<Check> checks(Property property) {
        var all = decide(property.id(), judge -> rules.checks(property, judge));
        var selected = firstRun().run().failure() == null ? selection.select(property, all) : all;
        if (selection.replay() == null && selected.size() < all.size()) {
            overBudget.put(property, all.size() - selected.size());
        }
        return selected;
    }

    /** Returns the number of a property's checks that the budget has left out. */
    public int overBudget(Property property) {
        return overBudget.getOrDefault(property, 0);
    }

    public CheckResult run(Check check) {
        var begin = clock.instant();
        var outcome = decide(check.id(), judge -> rules.outcome(check, judge));
        return new CheckResult(check, outcome, Duration.between(begin, clock.instant()));
    }

    /** Judges a failed check again, since later runs may have shown its problem without a fault. */
    public CheckResult reviewed(CheckResult result) {
        return result.outcome() instanceof Outcome.Failed
                ? explorer.peek(judge -> rules.outcome(result.check(), judge))
                        .map(outcome -> new CheckResult(result.check(), outcome, result.time()))
                        .orElse(result)
                : result;
    }

    /** Returns the signs in all runs so far that the operator does not get through its work. */
    List<String> problems() {
        return explorer.peek(rules::problems).orElseGet(() -> firstRun().problems());
    }

    private <T> T decide(String check, Function<Judge, T> query) {
        if (isOutOfTime()) {
            explorer.stop();
        }
        return explorer.decide(check, query);
    }

    boolean isOutOfTime() {
        var limit = selection.time();
        return limit != null && elapsed().compareTo(limit) >= 0;
    }

    /** Starts no further run. What the runs so far show can still be asked for. */
    void stop() {
        explorer.stop();
    }

    Duration elapsed() {
        return Duration.between(start, clock.instant());
    }

    int runs() {
        return explorer.evidence().runs();
    }

    /**
     * Returns what the user should know besides the outcomes, by heading.
     *
     * @param finished whether all selected checks have run
     */
    public Map<String, List<String>> notes(boolean finished) {
        boolean complete =
                finished
                        && overBudget.isEmpty()
                        && selection.properties().size() == Property.values().length;
        var notes =
                new LinkedHashMap<>(
                        explorer.peek(judge -> rules.notes(judge, complete)).orElse(Map.of()));
        overBudget.forEach((property, count) ->
                note(
                        notes,
                        PropertyRules.NOT_CHECKED,
                        "%d checks of %s, which exceed the budget"
                                .formatted(count, property.id())));
        return notes;
    }

    static void note(Map<String, List<String>> notes, String heading, String line) {
        notes.merge(
                heading,
                List.of(line),
                (old, more) -> Stream.concat(old.stream(), more.stream()).toList());
    }
}
