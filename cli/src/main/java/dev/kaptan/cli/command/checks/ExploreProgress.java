package dev.kaptan.cli.command.checks;

import dev.kaptan.api.engine.explain.TerminalSanitizer;
import dev.kaptan.exploration.Progress;
import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.exploration.property.Outcome;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.report.ExplorationReport;
import dev.kaptan.exploration.report.Finding;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.process.OutputTail;
import dev.kaptan.observation.report.Baseline;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Prints what an exploration finds as it goes, and how long it will still take. */
final class ExploreProgress implements Progress {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final PrintWriter out;
    private final PrintWriter errors;
    private final Baseline baseline;
    private final InstantSource clock;
    private final List<CheckResult> results = new ArrayList<>();
    private Instant reportedAt;

    ExploreProgress(PrintWriter out, PrintWriter errors, Baseline baseline, InstantSource clock) {
        this.out = out;
        this.errors = errors;
        this.baseline = baseline;
        this.clock = clock;
        reportedAt = clock.instant();
    }

    @Override
    public void startsAgain(List<String> assumptions, List<String> leftOut) {
        assumptions.forEach(line -> print(out, "  Assuming: " + line));
        leftOut.forEach(line -> print(out, "  Leaving out " + line));
    }

    @Override
    public void firstRun(FirstRun run, int jobs) {
        run.status().forEach(line -> print(out, "  " + line));
        if (!run.problems().isEmpty()) {
            print(out, "The operator did not get through its work, so no check will pass:");
            run.problems().forEach(line -> print(out, "  " + line));
            var logged = OutputTail.lastErrors(run.run().trace().diagnostics());
            if (!logged.isEmpty()) {
                print(out, "Its last errors:");
                logged.lines().forEach(line -> print(out, line));
            }
        }
        print(out, jobs == 1 ? "Checking" : "Checking, with up to %d runs at once".formatted(jobs));
        reportedAt = clock.instant();
    }

    @Override
    public void checked(CheckResult result, int remaining, @Nullable Duration estimate) {
        if (result.outcome() instanceof Outcome.Failed failed && !result.isAcceptedBy(baseline)) {
            int known = Finding.of(results).size();
            results.add(result);
            if (Finding.of(results).size() > known) {
                print(out, "  Found by %s: %s".formatted(result.id(), failed.title()));
                failed.details().lines().limit(1).forEach(line -> print(out, "    " + line));
            }
        }
        if (remaining > 0 && clock.instant().isAfter(reportedAt.plus(INTERVAL))) {
            reportedAt = clock.instant();
            print(
                    errors,
                    estimate == null
                            ? "  at least %d checks left ...".formatted(remaining)
                            : "  %d checks left, about %s ..."
                                    .formatted(remaining, GoDuration.format(estimate)));
        }
    }

    @Override
    public void finished(Property property, List<CheckResult> ofProperty) {
        if (property.hasOwnRuns()) {
            print(
                    out,
                    "  %-17s%s".formatted(property.title(), ExplorationReport.counts(ofProperty)));
        }
    }

    private static void print(PrintWriter writer, String line) {
        writer.println(TerminalSanitizer.of(line));
        writer.flush();
    }
}
