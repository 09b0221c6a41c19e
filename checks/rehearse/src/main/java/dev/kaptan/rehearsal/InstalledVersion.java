package dev.kaptan.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.cluster.ClusterSetup;
import dev.kaptan.rehearsal.cluster.RehearsalCluster;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.tool.HelmRelease;
import dev.kaptan.rehearsal.tool.ToolSettings;
import dev.kaptan.rehearsal.tool.Version;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the old version from the copy of the user's cluster, which may lack parts of it. */
final class InstalledVersion {

    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /** The kinds of {@code kubectl get all}, of which any export has all objects. */
    private static final Set<String> ALWAYS_EXPORTED =
            Set.of(
                    "Pod",
                    "Service",
                    "Deployment",
                    "StatefulSet",
                    "DaemonSet",
                    "ReplicaSet",
                    "ReplicationController",
                    "Job",
                    "CronJob",
                    "HorizontalPodAutoscaler");

    private final RehearsalCluster cluster;
    private final ToolSettings settings;
    private final ClusterSetup setup;
    private final CoverageNotes coverage;

    InstalledVersion(
            RehearsalCluster cluster,
            ToolSettings settings,
            ClusterSetup setup,
            CoverageNotes coverage) {
        this.cluster = cluster;
        this.settings = settings;
        this.setup = setup;
        this.coverage = coverage;
    }

    /** Returns what the user has last applied. */
    Map<ObjectRef, Manifest> manifests(@Nullable Version next) {
        return switch (next) {
            case Version.Chart chart -> ofRelease(chart);
            case Version.Plain plain -> lastApplied(plain.manifests());
            case Version.Synced synced -> lastApplied(synced.manifests());
            case null, default -> Map.of();
        };
    }

    private Map<ObjectRef, Manifest> ofRelease(Version.Chart chart) {
        var stored = currentRelease();
        if (stored == null) {
            if (setup.isCopy()) {
                requireNoOtherRelease();
                coverage.leaveOut(
                        "The upgrade: the copy has no Secret of the release %s in the namespace %s, so this was an install."
                                .formatted(settings.release(), settings.namespace()));
            }
            return Map.of();
        }
        if (cluster.state().ofKind(ObjectRef.CRD).stream().allMatch(ClusterState::isAssumed)
                && !chart.crds().isEmpty()) {
            cluster.add(chart.crds());
            coverage.leaveOut(
                    "The CRDs: the copy has none, so it got those of the new chart. Add kubectl get"
                            + " crd -o yaml to it.");
        }
        var manifests = HelmRelease.manifests(stored);
        var missing =
                manifests.stream()
                        .filter(each ->
                                !ClusterState.isHook(each.object()) && cluster.live(each) == null)
                        .toList();
        cluster.restore(
                missing.stream()
                        .map(each ->
                                each.with(object -> {
                                    Json.ensureObject(object, "metadata", "labels")
                                            .put("app.kubernetes.io/managed-by", "Helm");
                                    Json.ensureObject(object, "metadata", "annotations")
                                            .put("meta.helm.sh/release-name", settings.release())
                                            .put(
                                                    "meta.helm.sh/release-namespace",
                                                    settings.namespace());
                                }))
                        .toList());
        missing.forEach(each ->
                coverage.assume(
                        "%s/%s, which the copy lacks, is as Helm has stored it."
                                .formatted(each.kind(), each.name())));
        return cluster.index(manifests);
    }

    /** Without an object of its kind, the copy does not tell whether an object is new. */
    private Map<ObjectRef, Manifest> lastApplied(List<Manifest> manifests) {
        var state = cluster.state();
        var applied = new ArrayList<Manifest>();
        for (var ref : cluster.index(manifests).keySet()) {
            var live = state.get(ref);
            var text = live == null ? "" : Json.text(live, "metadata", "annotations", LAST_APPLIED);
            if (!text.isEmpty()) {
                applied.add(new Manifest(LAST_APPLIED, Json.parseObject(text.getBytes(UTF_8))));
            } else if (live == null
                    && !setup.exported().isEmpty()
                    && !ALWAYS_EXPORTED.contains(ref.kind())
                    && setup.exported().stream()
                            .noneMatch(each -> each.kind().equals(ref.kind()))) {
                coverage.leaveOut(
                        "%s: the copy has no %s, so it was created instead of updated. Export that kind, or name the old version too."
                                .formatted(ref, ref.kind()));
            }
        }
        return cluster.index(applied);
    }

    /** A second release beside the user's would look safe. */
    private void requireNoOtherRelease() {
        var others =
                cluster.state().ofKind("Secret").stream()
                        .filter(each ->
                                Json.text(each, "metadata", "labels", "owner").equals("helm"))
                        .map(each ->
                                "--release %s -n %s"
                                        .formatted(
                                                Json.text(each, "metadata", "labels", "name"),
                                                ObjectRef.of(each).namespace()))
                        .distinct()
                        .toList();
        if (!others.isEmpty()) {
            throw new UserException(
                    "the cluster has no deployed release %s in the namespace %s; name one: %s"
                            .formatted(
                                    settings.release(),
                                    settings.namespace(),
                                    String.join(", ", others)));
        }
    }

    /** Returns the Secret of the revision that is deployed, or null. */
    @Nullable ObjectNode currentRelease() {
        return cluster.state().ofKind("Secret").stream()
                .filter(each ->
                        ObjectRef.of(each).namespace().equals(settings.namespace())
                                && ObjectRef.of(each)
                                        .name()
                                        .matches(
                                                Pattern.quote(
                                                                HelmRelease.secretPrefix(
                                                                        settings.release()))
                                                        + "\\d+")
                                && Json.text(each, "metadata", "labels", "status")
                                        .equals("deployed"))
                .findFirst()
                .orElse(null);
    }
}
