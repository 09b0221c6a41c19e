package dev.kaptan.rehearsal.judge;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Applies all rules to an upgrade. It reports only what got worse. */
public final class UpgradeJudge {

    private static final List<Function<Transition, List<UpgradeFinding>>> RULES =
            List.of(
                    RejectionRule::apply,
                    DeletionRule::apply,
                    ClaimRule::apply,
                    UpgradeJudge::ignoredValues,
                    ExposureRule::apply,
                    ApiRule::apply,
                    ReferenceRule::apply,
                    PermissionRule::apply,
                    ReadinessRule::apply,
                    EndpointRule::apply,
                    ObservationRule::apply,
                    NetworkPolicyRule::apply,
                    SecretRule::apply,
                    RestartRule::apply,
                    DriftRule::apply,
                    RiskRule::apply);

    private UpgradeJudge() {}

    /**
     * Returns at most one finding for each verdict and object: the most severe first, warnings
     * last.
     */
    public static List<UpgradeFinding> judge(Transition upgrade) {
        var merged = new LinkedHashMap<List<Object>, UpgradeFinding>();
        RULES.stream()
                .flatMap(rule -> rule.apply(upgrade).stream())
                .sorted(
                        Comparator.comparing(UpgradeFinding::warning)
                                .thenComparing(UpgradeFinding::verdict))
                .map(each -> each.from(sourceOf(each, upgrade)))
                .forEach(each ->
                        merged.merge(
                                List.of(each.verdict(), each.object()), each, UpgradeJudge::merge));
        return List.copyOf(merged.values());
    }

    /** A warning adds nothing to a finding that is certain. */
    private static UpgradeFinding merge(UpgradeFinding first, UpgradeFinding second) {
        if (first.warning() != second.warning()) {
            return first;
        }
        return new UpgradeFinding(
                first.verdict(),
                first.object(),
                first.warning(),
                Stream.concat(first.cause().stream(), second.cause().stream()).distinct().toList(),
                Stream.concat(first.details().stream(), second.details().stream())
                        .distinct()
                        .toList(),
                first.source(),
                first.advice().contains(second.advice())
                        ? first.advice()
                        : first.advice() + " " + second.advice());
    }

    private static String sourceOf(UpgradeFinding finding, Transition upgrade) {
        var ref = finding.object();
        var next = upgrade.after().manifests().get(ref);
        var old = upgrade.before().manifests().get(ref);
        if (next != null && (old == null || finding.verdict() != Verdict.DELETED)) {
            return next.source();
        }
        return old == null ? "" : old.source() + " of the previous version";
    }

    /** Returns a line for each workload that is not ready, with the cause. */
    public static List<String> unready(ClusterState state) {
        return state.workloads().stream()
                .filter(each -> !each.isDone())
                .map(each -> describe(each, state))
                .toList();
    }

    /** Returns a workload that is not ready, with the cause. */
    public static String describe(Workload workload, ClusterState state) {
        return workload.ref()
                + ": "
                + (state.isBlocked(workload)
                        ? "It tries to reach another host, which needs --allow egress. "
                        : "")
                + String.join(
                        " ",
                        Stream.concat(
                                        UnreadyCauses.of(workload, state).stream(),
                                        UnreadyCauses.evidence(workload, state).stream())
                                .toList());
    }

    private static List<UpgradeFinding> ignoredValues(Transition upgrade) {
        return upgrade.provenance().ignored().stream()
                .map(value ->
                        UpgradeFinding.of(
                                        Verdict.IGNORED,
                                        new ObjectRef("helm.sh", "Value", "", value.path()),
                                        "The new %s does not read this value, which took effect in the old one."
                                                .formatted(
                                                        value.subchart().isEmpty()
                                                                ? "chart"
                                                                : "subchart " + value.subchart()),
                                        "Go on reading the old name, or make the templates fail if"
                                                + " it is set.")
                                .with(
                                        List.of(
                                                "It decided "
                                                        + String.join(", ", value.fields())
                                                        + ".")))
                .toList();
    }
}
