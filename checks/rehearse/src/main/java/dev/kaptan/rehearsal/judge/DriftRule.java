package dev.kaptan.rehearsal.judge;

import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the fields in which an upgraded object newly differs from that of a new install. */
final class DriftRule {

    private static final String APPLY_CRDS =
            "Helm does not upgrade crds/. Have users apply the CRDs before the upgrade, or move"
                    + " them to a chart of their own.";

    private DriftRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new ArrayList<UpgradeFinding>();
        upgrade.after()
                .manifests()
                .forEach((ref, manifest) -> {
                    if (manifest.source().equals(Transition.CRD_FOLDER)) {
                        Stream.ofNullable(ofCrdFolder(ref, upgrade)).forEach(findings::add);
                    } else if (upgrade.attempt().succeeded()) {
                        Stream.ofNullable(ofObject(ref, manifest, upgrade)).forEach(findings::add);
                    }
                });
        return findings;
    }

    private static @Nullable UpgradeFinding ofCrdFolder(ObjectRef ref, Transition upgrade) {
        List<String> lines;
        var comparison = upgrade.after().installs().get(ref);
        if (upgrade.after().state().get(ref) == null) {
            lines =
                    upgrade.before().manifests().isEmpty()
                                    || upgrade.before().manifests().containsKey(ref)
                            ? List.of()
                            : List.of("A new install creates it, but the upgrade does not.");
        } else {
            lines =
                    comparison == null
                            ? List.of()
                            : describe(
                                    differences(comparison).stream()
                                            .filter(each ->
                                                    each.isUnder("spec.versions")
                                                            && !each.path()
                                                                    .endsWith(".description"))
                                            .toList());
        }
        // A Job may apply the CRDs, but does nothing on a simulated node.
        boolean delegated =
                upgrade.after().manifests().keySet().stream()
                        .anyMatch(each -> each.is("Job") && each.name().contains("crd"));
        return lines.isEmpty()
                ? null
                : UpgradeFinding.of(Verdict.DIFFERS, ref, lines, APPLY_CRDS).warningIf(delegated);
    }

    private static @Nullable UpgradeFinding ofObject(
            ObjectRef ref, Manifest manifest, Transition upgrade) {
        var before = upgrade.before().installs().get(ref);
        var after = upgrade.after().installs().get(ref);
        if (before == null || after == null) {
            return null;
        }
        var known = differences(before).stream().map(FieldDelta::path).collect(Collectors.toSet());
        var edited =
                upgrade.manifestChanges(ref).stream()
                        .map(FieldDelta::path)
                        .collect(Collectors.toSet());
        var drift =
                differences(after).stream()
                        .filter(each ->
                                !known.contains(each.path())
                                        && !isOfController(each, manifest.object()))
                        .filter(each ->
                                !each.isUnder("metadata")
                                        || (edited.contains(each.path())
                                                && !each.path()
                                                        .endsWith("app.kubernetes.io/managed-by")))
                        .toList();
        return drift.isEmpty()
                ? null
                : UpgradeFinding.of(
                        Verdict.DIFFERS,
                        ref,
                        describe(drift),
                        ref.is("Secret")
                                ? "Use data instead of stringData, whose removed keys stay."
                                : "An update keeps earlier defaults, and merges lists by name. Set"
                                        + " the field explicitly, or replace the object once.");
    }

    private static boolean isOfController(FieldDelta delta, JsonNode manifest) {
        return delta.isUnder("status")
                || (delta.isUnder("spec.replicas") && !manifest.path("spec").hasNonNull("replicas"))
                || (delta.isUnder("rules") && manifest.has("aggregationRule"));
    }

    private static List<FieldDelta> differences(Transition.Comparison comparison) {
        return FieldDelta.between(comparison.live(), comparison.installed());
    }

    private static List<String> describe(List<FieldDelta> drift) {
        return FieldDelta.lines(
                drift,
                each ->
                        "%s: the upgrade leaves %s, and a new install gives %s"
                                .formatted(
                                        each.path(),
                                        each.shown(each.before()),
                                        each.confidential()
                                                        && each.before() != null
                                                        && each.after() != null
                                                ? "another"
                                                : each.shown(each.after())));
    }
}
