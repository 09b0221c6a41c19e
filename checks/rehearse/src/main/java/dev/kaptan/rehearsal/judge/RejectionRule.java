package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.status.Status;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reports refused objects, with the changed fields that the server's message leaves out. */
final class RejectionRule {

    /** A value that is a whole structure, as for the template of a Job. */
    private static final Pattern STRUCTURE =
            Pattern.compile("^Invalid value: [\\w.&\\[\\]]*[{\\[].*[}\\]]: ", Pattern.DOTALL);

    private static final Pattern MUTABLE_IN_STATEFUL_SET =
            Pattern.compile(
                    "spec\\.(replicas|ordinals|template|updateStrategy|revisionHistoryLimit|persistentVolumeClaimRetentionPolicy|minReadySeconds)\\b.*");

    private RejectionRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        return upgrade.attempt().rejections().stream().map(each -> finding(each, upgrade)).toList();
    }

    private static UpgradeFinding finding(Transition.Rejection rejection, Transition upgrade) {
        var ref = rejection.object();
        var changes =
                upgrade.manifestChanges(ref).stream()
                        .filter(each ->
                                !(ref.is("StatefulSet")
                                        && rejection
                                                .message()
                                                .contains("updates to statefulset spec")
                                        && MUTABLE_IN_STATEFUL_SET.matcher(each.path()).matches()))
                        .toList();
        var causes = rejection.causes().stream().filter(each -> !each.field().isEmpty()).toList();
        var lines = new ArrayList<String>();
        if (causes.isEmpty()) {
            lines.add(rejection.message());
        }
        causes.forEach(each ->
                lines.add(
                        each.field().replaceFirst("^\\.", "")
                                + ": "
                                + STRUCTURE.matcher(each.message()).replaceFirst("")));
        lines.replaceAll(rejection::withoutValues);
        var related =
                causes.stream()
                        .flatMap(each -> related(each, changes).stream())
                        .distinct()
                        .toList();
        if (!related.isEmpty()) {
            // The server's message is the same whichever field of a StatefulSet or a Job changes.
            lines.add(
                    "Changed: "
                            + related.stream()
                                    .map(each -> each.path().replaceFirst("^(\\w+\\.\\w+).*", "$1"))
                                    .distinct()
                                    .collect(Collectors.joining(", ")));
        }
        return UpgradeFinding.of(
                        Verdict.REJECTED, ref, lines, Advice.forRejection(ref, rejection.message()))
                .with(FieldDelta.lines(related, FieldDelta::asChange));
    }

    /** The server may name a field that it derives from the changed one, or a sibling of that. */
    private static List<FieldDelta> related(Status.Cause cause, List<FieldDelta> changes) {
        var field = cause.field().replaceFirst("^\\.", "").replaceFirst("\\[.*", "");
        var own =
                changes.stream()
                        .filter(each -> each.isUnder(field) || field.equals(each.path() + "s"))
                        .toList();
        var parent = field.replaceFirst("\\.[^.]*$", "");
        return own.isEmpty() && parent.contains(".")
                ? changes.stream().filter(each -> each.isUnder(parent)).toList()
                : own;
    }
}
