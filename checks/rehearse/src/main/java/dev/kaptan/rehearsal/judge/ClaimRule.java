package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports the claims that remain, but whose data the application no longer finds or understands.
 */
final class ClaimRule {

    /** A larger number is a year or a build. */
    private static final Pattern IMAGE =
            Pattern.compile("(?:.*/)?([^/:@]+):v?([1-9]\\d{0,2})(?:[-._+][^@]*)?(?:@.*)?");

    /**
     * @param writer whether it is writable in a container other than an init container
     */
    private record Mount(String path, String subPath, String image, boolean writer) {}

    private ClaimRule() {}

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new ArrayList<UpgradeFinding>();
        for (var old : upgrade.before().state().ofKind("PersistentVolumeClaim")) {
            var claim = ObjectRef.of(old);
            var next = upgrade.after().state().get(claim);
            var before = mounts(claim, upgrade.before().state());
            if (next == null
                    || ClusterState.isTerminating(next)
                    || !ClusterState.uid(next).equals(ClusterState.uid(old))
                    || before.isEmpty()) {
                continue;
            }
            var after = mounts(claim, upgrade.after().state());
            if (after.isEmpty()) {
                findings.add(
                        UpgradeFinding.of(
                                        Verdict.DELETED,
                                        claim,
                                        "No workload uses the claim any more. Its data remains, but"
                                                + " the application starts without it.",
                                        "Keep the names of the claim, of its mount and of its"
                                                + " StatefulSet, or move the data.")
                                .warningIf(
                                        ClusterState.isAssumed(old)
                                                && upgrade.provenance().author()
                                                        == Provenance.Author.USER));
            }
            for (var mount : before.stream().filter(Mount::writer).toList()) {
                Stream.ofNullable(moved(claim, mount, after)).forEach(findings::add);
                Stream.ofNullable(majorVersion(claim, mount, after)).forEach(findings::add);
            }
        }
        return findings;
    }

    /** If the data is only mounted elsewhere, the application's settings may have moved with it. */
    private static @Nullable UpgradeFinding moved(ObjectRef claim, Mount old, List<Mount> after) {
        if (after.isEmpty()
                || after.stream()
                        .anyMatch(each -> locationOf(old.subPath, each).equals(old.path))) {
            return null;
        }
        boolean replaced =
                after.stream().anyMatch(each -> each.writer && each.path.equals(old.path));
        return UpgradeFinding.of(
                        Verdict.DELETED,
                        claim,
                        (replaced
                                        ? "Another directory of the claim is mounted at %s. The"
                                              + " data remains, but the application starts without"
                                              + " it."
                                        : "The claim's data is no longer mounted at %s.")
                                .formatted(old.path),
                        "Keep the mountPath and the subPath, or move the data.")
                .warningIf(!replaced);
    }

    /** Returns the path at which a mount shows a directory of its volume; empty if it does not. */
    private static String locationOf(String directory, Mount mount) {
        if (directory.equals(mount.subPath)) {
            return mount.path;
        }
        var prefix = mount.subPath.isEmpty() ? "" : mount.subPath + "/";
        return directory.startsWith(prefix)
                ? mount.path + "/" + directory.substring(prefix.length())
                : "";
    }

    private static @Nullable UpgradeFinding majorVersion(
            ObjectRef claim, Mount old, List<Mount> after) {
        var from = IMAGE.matcher(old.image);
        if (!from.matches()) {
            return null;
        }
        for (var mount : after) {
            var to = IMAGE.matcher(mount.image);
            if (mount.writer
                    && to.matches()
                    && to.group(1).equals(from.group(1))
                    && !to.group(2).equals(from.group(2))) {
                return UpgradeFinding.of(
                        Verdict.MAJOR_VERSION,
                        claim,
                        "Version %s of the image %s gets the data that version %s has written. It may refuse the data, or convert it for good."
                                .formatted(to.group(2), to.group(1), from.group(2)),
                        "Migrate the data first, or accept this in a baseline if the image does"
                                + " that by itself.");
            }
        }
        return null;
    }

    /** Returns whether a workload mounts a claim that exists. */
    static boolean keepsData(Workload workload, ClusterState state) {
        return state.ofKind("PersistentVolumeClaim").stream()
                .anyMatch(each ->
                        !mounts(ObjectRef.of(each), workload.object(), workload.podSpec())
                                .isEmpty());
    }

    /** Reads templates, since a workload may be scaled down, or unable to create its Pods. */
    private static List<Mount> mounts(ObjectRef claim, ClusterState state) {
        var found = new ArrayList<Mount>();
        state.workloads()
                .forEach(each -> found.addAll(mounts(claim, each.object(), each.podSpec())));
        state.ofKind("CronJob")
                .forEach(each ->
                        found.addAll(
                                mounts(
                                        claim,
                                        each,
                                        Json.at(
                                                each,
                                                "spec",
                                                "jobTemplate",
                                                "spec",
                                                "template",
                                                "spec"))));
        return found;
    }

    private static List<Mount> mounts(ObjectRef claim, ObjectNode owner, JsonNode podSpec) {
        var ref = ObjectRef.of(owner);
        if (!ref.namespace().equals(claim.namespace())) {
            return List.of();
        }
        var volumes =
                Stream.concat(
                                podSpec.path("volumes")
                                        .valueStream()
                                        .filter(each ->
                                                Json.text(
                                                                each,
                                                                "persistentVolumeClaim",
                                                                "claimName")
                                                        .equals(claim.name()))
                                        .map(each -> Json.text(each, "name")),
                                Json.at(owner, "spec", "volumeClaimTemplates")
                                        .valueStream()
                                        .map(each -> Json.text(each, "metadata", "name"))
                                        .filter(name ->
                                                claim.name()
                                                        .matches(
                                                                Pattern.quote(
                                                                                name
                                                                                        + "-"
                                                                                        + ref
                                                                                                .name())
                                                                        + "-\\d+")))
                        .toList();
        var found = new ArrayList<Mount>();
        for (var container : PodReferences.containers(podSpec)) {
            boolean main = podSpec.path("containers").valueStream().anyMatch(container::equals);
            Stream.of("volumeMounts", "volumeDevices")
                    .flatMap(field -> container.path(field).valueStream())
                    .filter(each -> volumes.contains(Json.text(each, "name")))
                    .forEach(each ->
                            found.add(
                                    new Mount(
                                            trimmed(Json.text(each, "mountPath")),
                                            trimmed(Json.text(each, "subPath")),
                                            Json.text(container, "image"),
                                            main && !each.path("readOnly").asBoolean(false))));
        }
        return found;
    }

    private static String trimmed(String path) {
        return path.replaceFirst("/+$", "");
    }
}
