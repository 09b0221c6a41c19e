package dev.kaptan.rehearsal.report;

import dev.kaptan.api.engine.explain.TerminalSanitizer;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.rehearsal.judge.UpgradeFinding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of a rehearsal, in which the values of Secrets are redacted.
 *
 * @param subject such as {@code the upgrade from old to new}
 * @param namespace the one that headings leave out
 * @param runs one for each Kubernetes version
 */
public record RehearsalReport(String subject, String namespace, List<Run> runs, Baseline baseline) {

    /**
     * The results on one Kubernetes version.
     *
     * @param notes what the user should know besides the findings, by heading
     * @param timeline returns the writes from the start of the upgrade on, as HTML
     */
    public record Run(
            String kubernetesVersion,
            List<UpgradeFinding> upgrade,
            List<UpgradeFinding> rollback,
            Map<String, List<String>> notes,
            Supplier<String> timeline) {}

    /**
     * A finding of one or more runs.
     *
     * @param key its line in a baseline
     * @param heading the key, and what else qualifies it
     */
    public record Item(String key, String heading, UpgradeFinding finding, boolean accepted) {

        /** Returns whether it makes the rehearsal fail. */
        public boolean counts() {
            return !accepted && !finding.warning();
        }

        /** Returns the lines below the heading. */
        public List<String> details() {
            var lines = new ArrayList<>(finding.cause());
            if (!finding.source().isEmpty()) {
                lines.add("Source: " + finding.source());
            }
            lines.add("Fix: " + finding.advice());
            return lines;
        }
    }

    /** Returns each finding once, with the cause from the first run that has it. */
    public List<Item> items() {
        var findings = new LinkedHashMap<String, UpgradeFinding>();
        var versions = new HashMap<String, List<String>>();
        for (var run : runs) {
            for (boolean rollback : List.of(false, true)) {
                for (var finding : rollback ? run.rollback : run.upgrade) {
                    var key = key(finding, rollback);
                    findings.merge(
                            key,
                            finding,
                            (first, later) -> first.warning() && !later.warning() ? later : first);
                    versions.computeIfAbsent(key, any -> new ArrayList<>())
                            .add(run.kubernetesVersion);
                }
            }
        }
        var items = new ArrayList<Item>();
        findings.forEach((key, finding) -> {
            var own = versions.getOrDefault(key, List.of()).stream().distinct().toList();
            var heading =
                    key
                            + (own.size() < runs.size()
                                    ? " on Kubernetes " + String.join(", ", own)
                                    : "")
                            + (finding.warning() ? " (warning)" : "");
            items.add(new Item(key, heading, finding, baseline.keys().contains(key)));
        });
        return items;
    }

    private String key(UpgradeFinding finding, boolean rollback) {
        var own = finding.object().namespace();
        return TerminalSanitizer.of(
                        finding.verdict().id()
                                + " "
                                + finding.object()
                                + (own.isEmpty() || own.equals(namespace)
                                        ? ""
                                        : " in namespace " + own)
                                + (rollback ? " in the rollback" : ""))
                .strip();
    }

    public boolean isSafe() {
        return items().stream().noneMatch(Item::counts);
    }

    /** Returns a baseline that accepts all findings. Warnings need none. */
    public String asBaseline() {
        var titles = new TreeMap<String, String>();
        items().stream()
                .filter(each -> !each.finding.warning())
                .forEach(each -> titles.put(each.key, each.finding.cause().getFirst()));
        return Baseline.render("kaptan rehearse", titles);
    }

    /** Returns the notes of all runs, by heading. */
    Map<String, List<String>> notes() {
        var notes = new LinkedHashMap<String, List<String>>();
        runs.forEach(run ->
                run.notes.forEach((heading, lines) ->
                        notes.merge(
                                heading,
                                lines,
                                (some, more) ->
                                        Stream.concat(some.stream(), more.stream())
                                                .distinct()
                                                .toList())));
        notes.values().removeIf(List::isEmpty);
        return notes;
    }

    /**
     * Returns a line such as {@code 2 findings and 1 warning in the install of app, on Kubernetes
     * 1.37}.
     */
    String summary() {
        var items = items();
        long findings = items.stream().filter(Item::counts).count();
        long warnings =
                items.stream().filter(each -> !each.accepted && each.finding.warning()).count();
        long accepted = items.stream().filter(Item::accepted).count();
        return (findings == 0 ? "safe: no findings" : count(findings, "finding"))
                + (warnings == 0
                        ? ""
                        : (findings == 0 ? " but " : " and ") + count(warnings, "warning"))
                + " in %s, on Kubernetes %s"
                        .formatted(
                                subject,
                                runs.stream()
                                        .map(Run::kubernetesVersion)
                                        .collect(Collectors.joining(", ")))
                + (accepted == 0 ? "" : "; the baseline accepts %d more".formatted(accepted));
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
