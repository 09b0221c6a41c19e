package dev.kaptan.exploration.report;

import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.process.OutputTail;
import dev.kaptan.observation.report.Baseline;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of an exploration.
 *
 * @param problems the signs that the operator did not get through its work
 * @param leftOut the reason for each sample that was not explored
 * @param hasChecked whether any check has had a result
 * @param notes what the user should know besides the findings, by heading
 * @param replayCommand returns the command that repeats the check with the given ID
 */
public record ExplorationReport(
        List<CheckResult> results,
        List<String> problems,
        List<String> leftOut,
        boolean hasChecked,
        Reach reach,
        Map<String, List<String>> notes,
        int runs,
        Duration time,
        Baseline baseline,
        UnaryOperator<String> replayCommand) {

    /**
     * How far an exploration has come.
     *
     * @param unreached the selected properties of which no check has ended
     * @param faults the number of checks with a fault; null if they were not planned in time
     */
    public record Reach(List<Property> unreached, @Nullable Integer faults) {}

    /** Returns whether the lack of findings means that the operator handles all samples well. */
    public boolean conclusive() {
        return hasChecked && problems.isEmpty() && leftOut.isEmpty() && reach.unreached.isEmpty();
    }

    /** Returns the findings that the baseline does not accept. */
    public List<Finding> findings() {
        return Finding.of(results.stream().filter(each -> !each.isAcceptedBy(baseline)).toList());
    }

    /** Returns the notes, with the checks that are neither a pass nor a finding. */
    Map<String, List<String>> allNotes() {
        var all = new LinkedHashMap<>(notes);
        all.put(
                "Possibly by design",
                results.stream()
                        .flatMap(each ->
                                each.outcome() instanceof Outcome.Noted(var text)
                                        ? Stream.of(text)
                                        : Stream.empty())
                        .distinct()
                        .toList());
        all.put("No check passes, because the operator did not get through its work", problems);
        all.put(
                "Samples that were left out; fix them, or name only the others with --apply",
                leftOut);
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Returns a line such as {@code 12 passed, 1 failed}. */
    public static String counts(List<CheckResult> results) {
        var counts =
                Stream.of(
                                Outcome.Passed.class,
                                Outcome.Failed.class,
                                Outcome.Noted.class,
                                Outcome.Skipped.class)
                        .map(type ->
                                results.stream()
                                                .map(CheckResult::outcome)
                                                .filter(type::isInstance)
                                                .count()
                                        + " "
                                        + type.getSimpleName().toLowerCase(Locale.ROOT));
        return counts.filter(each -> !each.startsWith("0 ")).collect(Collectors.joining(", "));
    }

    Map<Property, List<CheckResult>> byProperty() {
        return results.stream()
                .collect(
                        Collectors.groupingBy(
                                CheckResult::property, TreeMap::new, Collectors.toList()));
    }

    /** Returns a line with the number of findings, checks and runs. */
    String summary() {
        int count = findings().size();
        int accepted =
                Finding.of(results.stream().filter(each -> each.isAcceptedBy(baseline)).toList())
                        .size();
        return "%s%s in %d checks and %d runs (%s); faults: %d of %s"
                .formatted(
                        count == 0
                                ? withoutFindings()
                                : count == 1 ? "1 finding" : count + " findings",
                        accepted == 0 ? "" : " besides " + accepted + " that the baseline accepts",
                        results.size(),
                        runs,
                        GoDuration.format(time),
                        results.stream()
                                .filter(each -> each.property() == Property.SURVIVES_FAULTS)
                                .count(),
                        reach.faults == null ? "an unknown number" : reach.faults);
    }

    private String withoutFindings() {
        if (conclusive()) {
            return "No findings";
        }
        if (!reach.unreached.isEmpty()) {
            return "No result for "
                    + reach.unreached.stream().map(Property::id).collect(Collectors.joining(", "))
                    + ", and no other findings";
        }
        return hasChecked && problems.isEmpty() ? "No findings for the other samples" : "No result";
    }

    /** Returns a failure's details, with the operator's last output if that explains it. */
    String details(CheckResult result, Outcome.Failed failed) {
        var failure = failed.run().failure();
        boolean output =
                failure != null
                        && failure.reason() != RunFailure.Reason.TEST_FAILS
                        && !failed.run().trace().diagnostics().isEmpty();
        return failed.details()
                + (output
                        ? "\nThe operator's last output:\n"
                                + OutputTail.lastLines(failed.run().trace().diagnostics())
                        : "")
                + (result.check().replay().isEmpty()
                        ? ""
                        : "\nReplay: " + replayCommand.apply(result.check().replay()));
    }
}
