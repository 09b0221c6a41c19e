package dev.kaptan.rehearsal.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.observation.report.Baseline;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.UpgradeFinding;
import dev.kaptan.rehearsal.judge.Verdict;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class RehearsalReportTest {

    private static final UpgradeFinding REJECTED = finding(Verdict.REJECTED, "default", false);
    private static final UpgradeFinding WARNING = finding(Verdict.NEVER_READY, "other", true);

    private static UpgradeFinding finding(Verdict verdict, String namespace, boolean warning) {
        return new UpgradeFinding(
                verdict,
                new ObjectRef("apps", "Deployment", namespace, "web"),
                warning,
                List.of("first\n# <b>second</b>"),
                "app.yaml",
                "Undo it.");
    }

    private static RehearsalReport report(Baseline baseline) {
        return new RehearsalReport(
                "the upgrade",
                "default",
                List.of(
                        new RehearsalReport.Run(
                                "1.34", List.of(REJECTED, WARNING), List.of(), Map.of(), () -> ""),
                        new RehearsalReport.Run(
                                "1.35", List.of(WARNING), List.of(REJECTED), Map.of(), () -> "")),
                baseline);
    }

    @Test
    void aHeadingSaysWhereItsFindingOccurs() {
        assertThat(report(Baseline.NONE).items())
                .map(RehearsalReport.Item::heading)
                .containsExactly(
                        "rejected Deployment/web on Kubernetes 1.34",
                        "never-ready Deployment/web in namespace other (warning)",
                        "rejected Deployment/web in the rollback on Kubernetes 1.35");
    }

    @Test
    void itsOwnBaselineMakesAReportSafeDespiteAWarning() {
        var accepted = report(Baseline.parse(report(Baseline.NONE).asBaseline()));

        assertThat(report(Baseline.NONE).isSafe()).isFalse();
        assertThat(accepted.isSafe()).isTrue();
        assertThat(RehearsalRenderer.text(accepted))
                .doesNotContain("rejected")
                .contains("safe: no findings but 1 warning", "accepts 2 more");
        assertThat(RehearsalRenderer.junitXml(accepted)).doesNotContain("<failure");
    }

    @Test
    void aMessageCannotAddMarkup() {
        var report = report(Baseline.NONE);

        assertThat(RehearsalRenderer.markdown(report)).contains("\n    first # <b>second</b>\n");
        assertThat(RehearsalRenderer.html(report) + RehearsalRenderer.junitXml(report))
                .contains("<failure")
                .doesNotContain("<b>second");
    }
}
