package dev.kaptan.rehearsal.report;

import dev.kaptan.api.engine.explain.TerminalSanitizer;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.rehearsal.judge.UpgradeFinding;
import dev.kaptan.rehearsal.judge.Verdict;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of a rehearsal, in which the values of Secrets are redacted.
 *
 * @param subject such as {@code the upgrade from old to new}
 * @param runs one for each release and Kubernetes version
 */
public record RehearsalReport(String subject, List<Run> runs, Policy policy) {

    /** What the rehearsal amounts to. */
    public enum Outcome {
        SAFE,
        /** There are findings. */
        BROKEN,
        /** There are none, but a change was left out. */
        INCOMPLETE
    }

    /**
     * What fails a rehearsal.
     *
     * @param failOn the verdicts whose warnings count as findings
     */
    public record Policy(Baseline baseline, Set<Verdict> failOn) {

        /**
         * @param names verdicts, or {@code warning} for all
         * @throws UserException if one is unknown
         */
        public static Policy of(Baseline baseline, List<String> names) {
            var failOn = EnumSet.noneOf(Verdict.class);
            for (var name : names) {
                var named =
                        Stream.of(Verdict.values())
                                .filter(each -> name.equals("warning") || each.id().equals(name))
                                .toList();
                if (named.isEmpty()) {
                    throw new UserException(
                            "'%s' is no verdict; name warning, or some of %s"
                                    .formatted(
                                            name,
                                            Stream.of(Verdict.values())
                                                    .map(Verdict::id)
                                                    .collect(Collectors.joining(", "))));
                }
                failOn.addAll(named);
            }
            return new Policy(baseline, failOn);
        }
    }

    /**
     * What was rehearsed.
     *
     * @param release its name in a GitOps repository; empty otherwise
     * @param namespace the one that headings leave out
     * @param isChart whether the user may be somebody else than the author
     */
    public record Target(
            String release, String namespace, boolean isChart, String kubernetesVersion) {}

    /**
     * How much of a change was rehearsed.
     *
     * @param examined the number of objects of both versions
     * @param containers the number of real ones that have started
     * @param notes what else the user should know, by heading
     */
    public record Coverage(
            int examined,
            int containers,
            List<String> assumed,
            List<String> leftOut,
            Map<String, List<String>> notes) {}

    /**
     * The results on one cluster.
     *
     * @param timeline returns the writes from the start of the upgrade on, as HTML
     */
    public record Run(
            Target target,
            List<UpgradeFinding> upgrade,
            List<UpgradeFinding> rollback,
            Coverage coverage,
            Supplier<String> timeline) {

        /** Returns the run of something that could not be rehearsed. */
        public static Run leftOut(String release, List<String> reasons) {
            return new Run(
                    new Target(release, "", false, ""),
                    List.of(),
                    List.of(),
                    new Coverage(0, 0, List.of(), reasons, Map.of()),
                    () -> "");
        }
    }

    /**
     * A finding of one or more runs.
     *
     * @param name its verdict and object, and where it occurs
     * @param heading the name, and what else qualifies it
     * @param severe whether it fails the rehearsal unless it is accepted
     */
    public record Item(
            String name,
            String heading,
            UpgradeFinding finding,
            Target target,
            boolean severe,
            boolean accepted) {

        /** Returns whether it makes the rehearsal fail. */
        public boolean counts() {
            return severe && !accepted;
        }
    }

    /** Returns the report of a rehearsal that could not be judged at all. */
    public static RehearsalReport ofFailure(String reason) {
        return new RehearsalReport(
                "a rehearsal that has failed",
                List.of(Run.leftOut("", List.of(reason))),
                new Policy(Baseline.NONE, Set.of()));
    }

    /** Returns each finding once. */
    public List<Item> items() {
        var items = new LinkedHashMap<List<String>, Item>();
        var versions = new HashMap<List<String>, Set<String>>();
        for (var run : runs) {
            for (boolean rollback : List.of(false, true)) {
                for (var finding : rollback ? run.rollback : run.upgrade) {
                    var name = name(finding, run.target, rollback);
                    var keys = keys(name, finding);
                    items.putIfAbsent(
                            keys,
                            new Item(
                                    name,
                                    "",
                                    finding,
                                    run.target,
                                    !finding.warning() || policy.failOn.contains(finding.verdict()),
                                    policy.baseline.keys().containsAll(keys)));
                    versions.computeIfAbsent(keys, any -> new LinkedHashSet<>())
                            .add(run.target.kubernetesVersion);
                }
            }
        }
        items.replaceAll((keys, item) -> {
            var own = versions.getOrDefault(keys, Set.of());
            var heading =
                    item.name
                            + (own.size() < versions().size()
                                    ? " on Kubernetes " + String.join(", ", own)
                                    : "")
                            + (item.severe ? "" : " (warning)");
            return new Item(
                    item.name, heading, item.finding, item.target, item.severe, item.accepted);
        });
        return items.values().stream().sorted(Comparator.comparing(each -> !each.severe)).toList();
    }

    private List<String> versions() {
        return runs.stream()
                .map(each -> each.target.kubernetesVersion)
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }

    private static String name(UpgradeFinding finding, Target target, boolean rollback) {
        var own = finding.object().namespace();
        return TerminalSanitizer.of(
                        finding.verdict().id()
                                + " "
                                + finding.object()
                                + (own.isEmpty() || own.equals(target.namespace)
                                        ? ""
                                        : " in namespace " + own)
                                + (target.release.isEmpty() ? "" : " of " + target.release)
                                + (rollback ? " in the rollback" : ""))
                .strip();
    }

    /**
     * Returns the lines of a baseline that together accept a finding: one for each cause. An
     * accepted warning does not accept a finding.
     */
    private static List<String> keys(String name, UpgradeFinding finding) {
        return finding.cause().stream()
                .map(each ->
                        TerminalSanitizer.of(
                                        Baseline.oneLine(
                                                name
                                                        + (finding.warning()
                                                                ? " (warning): "
                                                                : ": ")
                                                        + each))
                                .strip())
                .toList();
    }

    public Outcome outcome() {
        return items().stream().anyMatch(Item::counts)
                ? Outcome.BROKEN
                : leftOut().isEmpty() ? Outcome.SAFE : Outcome.INCOMPLETE;
    }

    /** Returns a baseline that accepts all that fails the rehearsal. */
    public String asBaseline() {
        var titles = new TreeMap<String, String>();
        items().stream()
                .filter(Item::severe)
                .forEach(each ->
                        keys(each.name, each.finding)
                                .forEach(key -> titles.put(key, each.finding.advice())));
        return Baseline.render("kaptan rehearse", titles);
    }

    /** Returns a line for each change that was not rehearsed. */
    public List<String> leftOut() {
        return lines(Coverage::leftOut);
    }

    private List<String> lines(Function<Coverage, List<String>> part) {
        var releases = new LinkedHashMap<String, Set<String>>();
        runs.forEach(run ->
                part.apply(run.coverage)
                        .forEach(line ->
                                releases.computeIfAbsent(line, any -> new LinkedHashSet<>())
                                        .add(run.target.release)));
        return releases.entrySet().stream()
                .map(each -> {
                    var first = each.getValue().iterator().next();
                    int more = each.getValue().size() - 1;
                    return first.isEmpty()
                            ? each.getKey()
                            : first
                                    + (more == 0 ? "" : " and %d more".formatted(more))
                                    + ": "
                                    + each.getKey();
                })
                .toList();
    }

    /** Returns the notes of all runs, by heading. */
    Map<String, List<String>> notes() {
        var notes = new LinkedHashMap<String, List<String>>();
        runs.stream()
                .flatMap(run -> run.coverage.notes.keySet().stream())
                .distinct()
                .forEach(heading ->
                        notes.put(
                                heading,
                                lines(each -> each.notes.getOrDefault(heading, List.of()))));
        notes.put("Assumed", lines(Coverage::assumed));
        notes.put("Left out", leftOut());
        notes.values().removeIf(List::isEmpty);
        return notes;
    }

    /** Returns a line with the result, and with how much was examined, assumed and left out. */
    String summary() {
        var items = items();
        long findings = items.stream().filter(Item::counts).count();
        long warnings = items.stream().filter(each -> !each.accepted && !each.severe).count();
        long accepted = items.stream().filter(Item::accepted).count();
        var examined = new HashMap<String, Integer>();
        runs.forEach(run -> examined.merge(run.target.release, run.coverage.examined, Math::max));
        int containers = runs.stream().mapToInt(each -> each.coverage.containers).sum();
        var result =
                switch (outcome()) {
                    case SAFE -> runs.isEmpty() ? "nothing to rehearse" : "no findings";
                    case INCOMPLETE -> "incomplete: no findings";
                    case BROKEN -> count(findings, "finding");
                };
        return result
                + (warnings == 0
                        ? ""
                        : (findings == 0 ? " but " : " and ") + count(warnings, "warning"))
                + " in "
                + subject
                + (versions().isEmpty() ? "" : ", on Kubernetes " + String.join(", ", versions()))
                + (accepted == 0 ? "" : "; the baseline accepts %d more".formatted(accepted))
                + "; examined %s, assumed %d, left out %d; %s"
                        .formatted(
                                count(
                                        examined.values().stream().mapToInt(each -> each).sum(),
                                        "object"),
                                lines(Coverage::assumed).size(),
                                leftOut().size(),
                                containers == 0
                                        ? "no container was run"
                                        : "ran " + count(containers, "container"));
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
