package dev.kaptan.rehearsal.judge;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One thing that an upgrade breaks.
 *
 * @param warning whether it depends on what a rehearsal cannot see, such as an image
 * @param cause lines in the user's terms
 * @param source the template or file of the object; empty if it is unknown
 * @param advice what people do about it
 */
public record UpgradeFinding(
        Verdict verdict,
        ObjectRef object,
        boolean warning,
        List<String> cause,
        String source,
        String advice) {

    public UpgradeFinding {
        cause = List.copyOf(cause);
    }

    static UpgradeFinding of(Verdict verdict, ObjectRef object, List<String> cause, String advice) {
        return new UpgradeFinding(verdict, object, false, cause, "", advice);
    }

    UpgradeFinding warningIf(boolean uncertain) {
        return new UpgradeFinding(verdict, object, uncertain, cause, source, advice);
    }

    UpgradeFinding from(String template) {
        return new UpgradeFinding(verdict, object, warning, cause, template, advice);
    }

    /** Returns a copy in which each line of the cause is replaced. */
    public UpgradeFinding mapCause(UnaryOperator<String> change) {
        return new UpgradeFinding(
                verdict, object, warning, cause.stream().map(change).toList(), source, advice);
    }
}
