package dev.kaptan.rehearsal.judge;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One thing that an upgrade breaks.
 *
 * @param warning whether it is intended, comes with every update of the chart, or depends on what a
 *     rehearsal cannot see
 * @param cause lines that identify it: a baseline accepts them, and objects that share them are
 *     reported together
 * @param details further lines, which may differ from one upgrade to the next
 * @param source the template or file of the object; empty if it is unknown
 * @param advice what the author of the manifests does about it
 */
public record UpgradeFinding(
        Verdict verdict,
        ObjectRef object,
        boolean warning,
        List<String> cause,
        List<String> details,
        String source,
        String advice) {

    public UpgradeFinding {
        cause = List.copyOf(cause);
        details = List.copyOf(details);
    }

    static UpgradeFinding of(Verdict verdict, ObjectRef object, List<String> cause, String advice) {
        return new UpgradeFinding(verdict, object, false, cause, List.of(), "", advice);
    }

    static UpgradeFinding of(Verdict verdict, ObjectRef object, String cause, String advice) {
        return of(verdict, object, List.of(cause), advice);
    }

    UpgradeFinding warningIf(boolean harmless) {
        return new UpgradeFinding(verdict, object, harmless, cause, details, source, advice);
    }

    UpgradeFinding with(List<String> lines) {
        return new UpgradeFinding(verdict, object, warning, cause, lines, source, advice);
    }

    UpgradeFinding from(String template) {
        return new UpgradeFinding(verdict, object, warning, cause, details, template, advice);
    }

    /** Returns a copy in which each line of the cause and the details is replaced. */
    public UpgradeFinding mapLines(UnaryOperator<String> change) {
        return new UpgradeFinding(
                verdict,
                object,
                warning,
                cause.stream().map(change).toList(),
                details.stream().map(change).toList(),
                source,
                advice);
    }
}
