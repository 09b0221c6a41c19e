package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.timeline.ObjectFields;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/**
 * Reports workloads that lose permissions. A narrower role is intended, and so a warning. A role
 * that remains but no longer reaches the workload is not, and neither is a new kind that its
 * operator may not read.
 */
final class PermissionRule {

    private static final int MAX_SHOWN = 5;

    private PermissionRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new ArrayList<>(unreadableKinds(upgrade));
        for (var old : upgrade.before().state().workloads()) {
            var next = upgrade.after().state().workload(old.ref());
            if (next == null || !next.isReplicated()) {
                continue;
            }
            var before = Permissions.of(old, upgrade.before().state().objects());
            var after = Permissions.of(next, upgrade.after().state().objects());
            if (hasToken(old, upgrade.before().state())
                    && !hasToken(next, upgrade.after().state())
                    && after.granted().stream().anyMatch(each -> !each.verb().equals("use"))) {
                findings.add(
                        UpgradeFinding.of(
                                        Verdict.FORBIDDEN,
                                        Permissions.accountOf(next),
                                        "It keeps its permissions, but the Pods no longer get its"
                                                + " token.",
                                        "Set automountServiceAccountToken: true for the Pods that"
                                                + " call the API.")
                                .with(List.of(next.ref() + " uses it.")));
            }
            var lost =
                    before.granted().stream()
                            .filter(each -> !after.allows(each))
                            .map(each -> each.verb() + " " + each.resource())
                            .distinct()
                            .sorted()
                            .toList();
            if (lost.isEmpty()) {
                continue;
            }
            boolean unbound =
                    after.granted().isEmpty()
                            && before.roles().stream()
                                    .anyMatch(role ->
                                            !after.roles().contains(role)
                                                    && upgrade.after()
                                                            .manifests()
                                                            .containsKey(role));
            findings.add(
                    UpgradeFinding.of(
                                    Verdict.FORBIDDEN,
                                    Permissions.accountOf(next),
                                    unbound
                                            ? "Its role remains, but no binding gives it to this"
                                                    + " account."
                                            : "It has fewer permissions.",
                                    unbound
                                            ? "Name the workload's ServiceAccount and its namespace"
                                                    + " in the binding."
                                            : "Check that the new version does not need them.")
                            .with(
                                    List.of(
                                            "%s can no longer %s%s."
                                                    .formatted(
                                                            next.ref(),
                                                            String.join(
                                                                    ", ",
                                                                    lost.subList(
                                                                            0,
                                                                            Math.min(
                                                                                    MAX_SHOWN,
                                                                                    lost.size()))),
                                                            lost.size() > MAX_SHOWN
                                                                    ? ", and more"
                                                                    : "")))
                            .warningIf(!unbound));
        }
        return findings;
    }

    /** An operator that lists each kind of its API group is expected to list a new one too. */
    private static List<UpgradeFinding> unreadableKinds(Transition upgrade) {
        var before = upgrade.before().state();
        var after = upgrade.after().state();
        var findings = new ArrayList<UpgradeFinding>();
        for (var crd : after.ofKind(ObjectRef.CRD)) {
            var group = Json.text(crd, "spec", "group");
            var known =
                    before.ofKind(ObjectRef.CRD).stream()
                            .filter(each -> Json.text(each, "spec", "group").equals(group))
                            .toList();
            if (!known.isEmpty()
                    && before.get(ObjectRef.of(crd)) == null
                    && !ClusterState.isAssumed(crd)
                    && known.stream().allMatch(each -> isListed(each, before))
                    && !isListed(crd, after)) {
                findings.add(
                        UpgradeFinding.of(
                                Verdict.FORBIDDEN,
                                ObjectRef.of(crd),
                                "No workload may list this new kind, unlike all earlier kinds of %s. An operator that watches it does not start."
                                        .formatted(group),
                                "Add it to the operator's role."));
            }
        }
        return findings;
    }

    private static boolean isListed(JsonNode crd, ClusterState state) {
        return state.workloads().stream()
                .filter(Workload::isReplicated)
                .anyMatch(each ->
                        Permissions.of(each, state.objects())
                                .allows(
                                        new Permissions.Permission(
                                                each.ref().namespace(),
                                                Json.text(crd, "spec", "group"),
                                                Json.text(crd, "spec", "names", "plural"),
                                                "list")));
    }

    private static boolean hasToken(Workload workload, ClusterState state) {
        var field = "automountServiceAccountToken";
        var account = state.objects().getOrDefault(Permissions.accountOf(workload), Json.object());
        return workload.podSpec().path(field).asBoolean(account.path(field).asBoolean(true))
                || ObjectFields.at(
                                workload.podSpec(), "volumes.projected.sources.serviceAccountToken")
                        .findAny()
                        .isPresent();
    }
}
