package dev.kaptan.rehearsal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.observation.report.Baseline;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.UpgradeFinding;
import dev.kaptan.rehearsal.judge.Verdict;
import dev.kaptan.rehearsal.report.RehearsalReport.Outcome;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

class RehearsalReportTest {

    private static final String MARKUP = "first\n# <b>second</b> | third";
    private static final UpgradeFinding REJECTED =
            finding(Verdict.REJECTED, "default", "web", false, MARKUP);
    private static final UpgradeFinding WARNING =
            finding(Verdict.NEVER_READY, "other", "web", true, MARKUP);

    private static UpgradeFinding finding(
            Verdict verdict, String namespace, String name, boolean warning, String cause) {
        return new UpgradeFinding(
                verdict,
                new ObjectRef("apps", "Deployment", namespace, name),
                warning,
                List.of(cause),
                List.of("about " + name),
                "app.yaml",
                "Undo it.");
    }

    private static RehearsalReport.Run run(
            String version, List<UpgradeFinding> upgrade, List<UpgradeFinding> rollback) {
        return new RehearsalReport.Run(
                new RehearsalReport.Target("", "default", true, version),
                upgrade,
                rollback,
                new RehearsalReport.Coverage(7, 0, List.of("It rains."), List.of(), Map.of()),
                () -> "");
    }

    private static RehearsalReport report(
            Baseline baseline, List<String> failOn, RehearsalReport.Run... runs) {
        return new RehearsalReport(
                "the upgrade", List.of(runs), RehearsalReport.Policy.of(baseline, failOn));
    }

    private static RehearsalReport report(Baseline baseline) {
        return report(
                baseline,
                List.of(),
                run("1.34", List.of(REJECTED, WARNING), List.of()),
                run("1.35", List.of(WARNING), List.of(REJECTED)));
    }

    private static RehearsalReport reportOf(Baseline baseline, UpgradeFinding... findings) {
        return report(baseline, List.of(), run("1.37", List.of(findings), List.of()));
    }

    @Test
    void aHeadingSaysWhereItsFindingOccurs() {
        assertThat(report(Baseline.NONE).items())
                .map(RehearsalReport.Item::heading)
                .containsExactly(
                        "rejected Deployment/web on Kubernetes 1.34",
                        "rejected Deployment/web in the rollback on Kubernetes 1.35",
                        "never-ready Deployment/web in namespace other (warning)");
    }

    @Test
    void itsOwnBaselineMakesAReportSafeDespiteAWarning() {
        var accepted = report(Baseline.parse(report(Baseline.NONE).asBaseline()));

        assertThat(report(Baseline.NONE).outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(accepted.outcome()).isEqualTo(Outcome.SAFE);
        assertThat(RehearsalRenderer.text(accepted))
                .doesNotContain("rejected")
                .contains("\nno findings but 1 warning", "accepts 2 more")
                .endsWith("examined 7 objects, assumed 1, left out 0; no container was run");
        assertThat(RehearsalRenderer.junitXml(accepted)).doesNotContain("<failure");
    }

    @Test
    void aBaselineAcceptsNoOtherCauseOfTheSameObject() {
        var baseline =
                Baseline.parse(
                        reportOf(
                                        Baseline.NONE,
                                        finding(
                                                Verdict.RESTARTED,
                                                "default",
                                                "web",
                                                false,
                                                "from 3 to 1"))
                                .asBaseline());

        assertThat(
                        reportOf(
                                        baseline,
                                        finding(
                                                Verdict.RESTARTED,
                                                "default",
                                                "web",
                                                false,
                                                "from 3 to 0"))
                                .outcome())
                .isEqualTo(Outcome.BROKEN);
    }

    @Test
    void aWarningFailsOnlyOnRequest() {
        var run = run("1.37", List.of(WARNING), List.of());

        assertThat(
                        Stream.of("gap", "never-ready", "warning")
                                .map(each -> report(Baseline.NONE, List.of(each), run).outcome()))
                .containsExactly(Outcome.SAFE, Outcome.BROKEN, Outcome.BROKEN);
        assertThatThrownBy(() -> report(Baseline.NONE, List.of("gaps")))
                .hasMessageContaining("no verdict");
    }

    @Test
    void noFormatCallsAChangeSafeThatWasLeftOut() {
        var report =
                report(
                        Baseline.NONE,
                        List.of(),
                        run("1.37", List.of(), List.of()),
                        RehearsalReport.Run.leftOut("HelmRelease/db", List.of("no chart")));

        assertThat(report.outcome()).isEqualTo(Outcome.INCOMPLETE);
        assertThat(
                        List.of(
                                RehearsalRenderer.text(report),
                                RehearsalRenderer.markdown(report),
                                RehearsalRenderer.html(report),
                                RehearsalRenderer.junitXml(report)))
                .allSatisfy(each ->
                        assertThat(each)
                                .contains("HelmRelease/db: no chart")
                                .doesNotContain("safe"));
    }

    @Test
    void oneCauseIsPrintedOnceWithItsObjects() {
        var report =
                reportOf(
                        Baseline.NONE,
                        finding(Verdict.NEVER_READY, "default", "a", false, "No key."),
                        finding(Verdict.NEVER_READY, "default", "b", false, "No key."));

        assertThat(RehearsalRenderer.text(report))
                .startsWith(
                        "never-ready Deployment/a\n"
                                + "never-ready Deployment/b\n"
                                + "  No key.\n"
                                + "  Deployment/a: about a\n")
                .containsOnlyOnce("Fix:")
                .containsOnlyOnce("If you only use the chart:");
        assertThat(RehearsalRenderer.markdown(report).lines().skip(4).findFirst())
                .hasValue(
                        "| **finding** | never-ready | `Deployment/a, Deployment/b` | `No key.` |");
    }

    @Test
    void aMessageCannotAddMarkup() {
        var report = report(Baseline.NONE);

        assertThat(RehearsalRenderer.markdown(report))
                .contains(
                        "\n    first # <b>second</b> | third\n",
                        "| `first # <b>second</b> / third` |");
        assertThat(RehearsalRenderer.html(report) + RehearsalRenderer.junitXml(report))
                .contains("<failure")
                .doesNotContain("<b>second");
    }
}
