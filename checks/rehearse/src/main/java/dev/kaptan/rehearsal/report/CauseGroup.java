package dev.kaptan.rehearsal.report;

import dev.kaptan.rehearsal.judge.UpgradeFinding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings that have one cause, which a report prints once. */
record CauseGroup(List<RehearsalReport.Item> items) {

    private static final int MAX_LINES = 6;

    /** Leaves out what the baseline accepts. */
    static List<CauseGroup> of(RehearsalReport report) {
        return report.items().stream()
                .filter(each -> !each.accepted())
                .collect(
                        Collectors.groupingBy(
                                each ->
                                        List.of(
                                                each.finding().verdict(),
                                                each.severe(),
                                                each.finding().cause()),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values()
                .stream()
                .map(CauseGroup::new)
                .toList();
    }

    UpgradeFinding first() {
        return items.getFirst().finding();
    }

    List<String> headings() {
        return items.stream().map(RehearsalReport.Item::heading).toList();
    }

    /** Returns the lines below the headings. */
    List<String> body() {
        var lines = new ArrayList<>(limited(first().cause()));
        var details = new LinkedHashSet<String>();
        for (var item : items) {
            for (var line : item.finding().details()) {
                details.add(
                        items.stream().allMatch(each -> each.finding().details().contains(line))
                                ? line
                                : item.finding().object() + ": " + line);
            }
        }
        lines.addAll(limited(List.copyOf(details)));
        var sources =
                items.stream()
                        .map(each -> each.finding().source())
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .toList();
        if (!sources.isEmpty()) {
            lines.add("Source: " + String.join(", ", limited(sources)));
        }
        lines.add("Fix: " + first().advice());
        if (items.stream().anyMatch(each -> each.target().isChart())) {
            lines.add("If you only use the chart: " + first().verdict().userAdvice());
        }
        return lines;
    }

    /** Returns the cells of its row in the overview. */
    List<String> row() {
        var verdict = first().verdict().id();
        return List.of(
                items.getFirst().severe() ? "finding" : "warning",
                verdict,
                String.join(
                        ", ",
                        limited(
                                items.stream()
                                        .map(each -> each.name().substring(verdict.length() + 1))
                                        .distinct()
                                        .toList())),
                first().cause().getFirst());
    }

    private static List<String> limited(List<String> lines) {
        return lines.size() <= MAX_LINES
                ? lines
                : Stream.concat(
                                lines.stream().limit(MAX_LINES - 1),
                                Stream.of("(%d more)".formatted(lines.size() - MAX_LINES + 1)))
                        .toList();
    }
}
