package dev.kaptan.rehearsal.judge;

import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
                        Stream.ofNullable(ofCrdFolder(ref, manifest, upgrade))
                                .forEach(findings::add);
                    } else if (upgrade.attempt().succeeded()) {
                        Stream.ofNullable(ofObject(ref, manifest, upgrade)).forEach(findings::add);
                    }
                });
        return findings;
    }

    /**
     * New fields come with most releases, and an operator runs without them. It does not run
     * without a kind or a version.
     */
    private static @Nullable UpgradeFinding ofCrdFolder(
            ObjectRef ref, Manifest manifest, Transition upgrade) {
        var live = upgrade.after().state().get(ref);
        var old = upgrade.before().manifests();
        if (live == null) {
            return old.isEmpty() || old.containsKey(ref)
                    ? null
                    : UpgradeFinding.of(
                                    Verdict.DIFFERS,
                                    ref,
                                    "A new install creates it, but the upgrade does not.",
                                    APPLY_CRDS)
                            .warningIf(mayApplyCrds(upgrade));
        }
        var comparison = upgrade.after().installs().get(ref);
        var drift =
                comparison == null
                        ? List.<FieldDelta>of()
                        : differences(comparison).stream()
                                .filter(each ->
                                        each.isUnder("spec.versions")
                                                && !each.path().endsWith(".description"))
                                .toList();
        if (drift.isEmpty()) {
            return null;
        }
        var missing = new TreeSet<>(ApiRule.servedSchemas(manifest.object()).keySet());
        missing.removeAll(ApiRule.servedSchemas(live).keySet());
        return UpgradeFinding.of(
                        Verdict.DIFFERS,
                        ref,
                        missing.isEmpty()
                                ? "It keeps the old schema, which drops the new fields."
                                : "A new install serves %s, but the upgrade does not."
                                        .formatted(String.join(", ", missing)),
                        APPLY_CRDS)
                .with(describe(drift))
                .warningIf(missing.isEmpty() || mayApplyCrds(upgrade));
    }

    /** A Job or an operator that may write CRDs does nothing on a simulated node. */
    private static boolean mayApplyCrds(Transition upgrade) {
        var objects = new HashMap<>(upgrade.after().state().objects());
        upgrade.after()
                .manifests()
                .forEach((ref, manifest) -> objects.putIfAbsent(ref, manifest.object()));
        return upgrade.after().manifests().entrySet().stream()
                .filter(each -> Workload.of(each.getValue().object()) != null)
                .map(each ->
                        Permissions.of(
                                new Workload(each.getKey(), each.getValue().object()), objects))
                .anyMatch(permissions ->
                        Stream.of("create", "patch")
                                .anyMatch(verb ->
                                        permissions.allows(
                                                new Permissions.Permission(
                                                        "",
                                                        "apiextensions.k8s.io",
                                                        "customresourcedefinitions",
                                                        verb))));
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
        if (drift.isEmpty()) {
            return kept(ref, after, edited);
        }
        return UpgradeFinding.of(
                Verdict.DIFFERS,
                ref,
                describe(drift),
                ref.is("Secret")
                        ? "Use data instead of stringData, whose removed keys stay."
                        : "An update keeps earlier defaults, and merges lists by name. Set the"
                                + " field explicitly, or replace the object once.");
    }

    /**
     * Finds the fields that the manifest no longer sets, but that the server keeps in an update. If
     * it would allocate a value of the same form, such as another port, that is a warning.
     */
    private static @Nullable UpgradeFinding kept(
            ObjectRef ref, Transition.Comparison comparison, Set<String> edited) {
        var created = comparison.created();
        var kept =
                created == null
                        ? List.<FieldDelta>of()
                        : FieldDelta.between(comparison.live(), created).stream()
                                .filter(each ->
                                        edited.contains(each.path())
                                                && each.isUnder("spec")
                                                && !each.isUnder("spec.replicas")
                                                && each.before() != null)
                                .toList();
        return kept.isEmpty()
                ? null
                : UpgradeFinding.of(
                                Verdict.DIFFERS,
                                ref,
                                kept.stream()
                                        .map(each ->
                                                "%s: the upgrade leaves %s, which the manifest no longer sets"
                                                        .formatted(
                                                                each.path(),
                                                                each.shown(each.before())))
                                        .toList(),
                                "The server keeps this field in an update. Give the object a new"
                                        + " name, or have users delete it before the upgrade.")
                        .warningIf(
                                kept.stream()
                                        .allMatch(each ->
                                                formOf(each.before())
                                                        .equals(formOf(each.after()))));
    }

    private static String formOf(@Nullable String value) {
        return String.valueOf(value).replaceAll("\\d+", "0");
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
