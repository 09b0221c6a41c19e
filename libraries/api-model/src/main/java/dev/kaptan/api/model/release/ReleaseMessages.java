package dev.kaptan.api.model.release;

import dev.kaptan.api.model.status.Status.Cause;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Rewords validation errors for an earlier release. Validation itself has the messages of the
 * newest one.
 */
public final class ReleaseMessages {

    /**
     * A message that changed.
     *
     * @param earlier the replacement for {@code current} in releases before {@code since}
     */
    private record Rewording(KubernetesRelease since, Pattern current, String earlier) {

        Rewording(KubernetesRelease since, String current, String earlier) {
            this(since, Pattern.compile(current), earlier);
        }
    }

    private static final List<Rewording> REWORDINGS =
            List.of(
                    new Rewording(KubernetesRelease.V1_35, "^Create (?=(Pod|Claim) )", "create "),
                    new Rewording(KubernetesRelease.V1_35, "^Update (?=Pod )", "update "),
                    new Rewording(KubernetesRelease.V1_35, "^Delete (?=Pod )", "delete "),
                    new Rewording(
                            KubernetesRelease.V1_37,
                            "more than one HPA \\(e\\.g\\. (.*)\\)$",
                            "multiple HPAs: $1"),
                    new Rewording(
                            KubernetesRelease.V1_37,
                            " on device \\S+(: CEL runtime error: .*?)(\\. consider using CEL"
                                    + " .*)?$",
                            "$1"),
                    new Rewording(
                            KubernetesRelease.V1_35,
                            "a valid label key( must consist of alphanumeric)",
                            "a qualified name$1"),
                    new Rewording(
                            KubernetesRelease.V1_35,
                            "( must be no more than (?:63|253)) bytes$",
                            "$1 characters"),
                    new Rewording(
                            KubernetesRelease.V1_35,
                            "`configMapKeyRef`, `secretKeyRef` or `fileKeyRef`$",
                            "`configMapKeyRef` or `secretKeyRef`"),
                    new Rewording(
                            KubernetesRelease.V1_36,
                            "\"float64\"(: \\S+ in body must be of type) int(?:32|64):"
                                    + " \"float64\"$",
                            "\"number\"$1 integer: \"number\""));

    /** Since 1.36, a number in a custom resource must fit its format. */
    private static final Pattern OUT_OF_RANGE =
            Pattern.compile("Invalid value: \"\": Checked value must be of type ");

    private ReleaseMessages() {}

    /** Returns the causes that the release reports, with its messages. */
    public static List<Cause> of(KubernetesRelease release, List<Cause> causes) {
        return causes.stream()
                .filter(cause ->
                        release.isAtLeast(KubernetesRelease.V1_36)
                                || !OUT_OF_RANGE.matcher(cause.message()).lookingAt())
                .map(cause ->
                        new Cause(cause.reason(), of(release, cause.message()), cause.field()))
                .toList();
    }

    /** Returns an error or a warning as the release words it. */
    public static String of(KubernetesRelease release, String message) {
        String text = message;
        for (Rewording rewording : REWORDINGS) {
            if (!release.isAtLeast(rewording.since())) {
                text = rewording.current().matcher(text).replaceFirst(rewording.earlier());
            }
        }
        return text;
    }
}
