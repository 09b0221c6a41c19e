package dev.kaptan.rehearsal;

import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.rehearsal.cluster.RehearsalCluster;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Transition;
import dev.kaptan.rehearsal.tool.SyncPolicy;
import dev.kaptan.rehearsal.tool.Tools;
import dev.kaptan.rehearsal.tool.Version;

import tools.jackson.core.JsonPointer;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies and prunes manifests as Flux or Argo CD does, with the user's kubectl. */
final class Syncer {

    private final Installer installer;
    private final RehearsalCluster cluster;
    private final Tools tools;

    Syncer(Installer installer, RehearsalCluster cluster, Tools tools) {
        this.installer = installer;
        this.cluster = cluster;
        this.tools = tools;
    }

    /**
     * Stops at the first wave that is rejected, or that does not become healthy.
     *
     * @param previous the manifests of the last sync
     */
    Installer.Result sync(Version.Synced version, List<Manifest> previous)
            throws IOException, InterruptedException {
        var policy = version.policy();
        var manifests =
                version.manifests().stream()
                        .filter(each -> policy.method(each.object()) != SyncPolicy.Method.SKIP)
                        .map(each -> each.named("hook"))
                        .toList();
        cluster.assumeKinds(manifests);
        var kept = cluster.index(version.manifests()).keySet();
        var pruned =
                cluster.index(previous).entrySet().stream()
                        .filter(each ->
                                !kept.contains(each.getKey())
                                        && policy.prunes(each.getValue().object()))
                        .map(Map.Entry::getValue)
                        .toList();
        var waves =
                policy.waves(manifests, pruned).stream()
                        .filter(each -> !each.applied().isEmpty() || !each.pruned().isEmpty())
                        .toList();
        var rejections = new ArrayList<Transition.Rejection>();
        boolean healthy = true;
        for (int i = 0; i < waves.size() && healthy && rejections.isEmpty(); i++) {
            var wave = waves.get(i);
            delete(wave.pruned());
            var byMethod =
                    wave.applied().stream()
                            .sorted(
                                    Comparator.comparing(each ->
                                            !each.kind().matches("Namespace|" + ObjectRef.CRD)))
                            .collect(
                                    Collectors.groupingBy(
                                            each -> policy.method(each.object()),
                                            LinkedHashMap::new,
                                            Collectors.toList()));
            for (var group : byMethod.entrySet()) {
                rejections.addAll(write(version, group.getKey(), group.getValue()));
            }

            if (i + 1 < waves.size() && policy instanceof SyncPolicy.ArgoCd) {
                cluster.settle();
                var own = cluster.index(wave.applied()).keySet();
                // A running version has come from many syncs, so it may need a later wave.
                healthy =
                        cluster.isRunning()
                                || cluster.state().workloads().stream()
                                        .allMatch(
                                                each -> each.isDone() || !own.contains(each.ref()));
            }
        }
        return new Installer.Result(
                new Transition.Attempt(healthy && rejections.isEmpty(), rejections),
                cluster.index(manifests));
    }

    private List<Transition.Rejection> write(
            Version.Synced version, SyncPolicy.Method method, List<Manifest> manifests)
            throws IOException, InterruptedException {
        if (method == SyncPolicy.Method.RECREATE) {
            recreate(manifests);
        }
        var absent = manifests.stream().filter(each -> cluster.live(each) == null).toList();
        var rejections = new ArrayList<Transition.Rejection>();
        switch (method) {
            case REPLACE -> {
                rejections.addAll(
                        kubectl(
                                version,
                                manifests.stream().filter(each -> !absent.contains(each)).toList(),
                                "replace"));
                rejections.addAll(kubectl(version, absent, "create"));
            }
            case CLIENT_SIDE_APPLY -> rejections.addAll(kubectl(version, manifests, "apply"));
            default ->
                    rejections.addAll(
                            serverSideApply(
                                    version,
                                    method == SyncPolicy.Method.CREATE_IF_ABSENT
                                            ? absent
                                            : manifests));
        }
        var index = cluster.index(manifests);
        var forced =
                rejections.stream()
                        .filter(each ->
                                !each.causes().isEmpty()
                                        && index.containsKey(each.object())
                                        && version.policy()
                                                .forces(index.get(each.object()).object()))
                        .toList();
        if (!forced.isEmpty()) {
            var again =
                    forced.stream()
                            .map(each -> Objects.requireNonNull(index.get(each.object())))
                            .toList();
            recreate(again);
            rejections.removeAll(forced);
            rejections.addAll(serverSideApply(version, again));
        }
        return rejections;
    }

    private List<Transition.Rejection> serverSideApply(
            Version.Synced version, List<Manifest> manifests)
            throws IOException, InterruptedException {
        return kubectl(version, manifests, "apply", "--server-side", "--force-conflicts");
    }

    private List<Transition.Rejection> kubectl(
            Version.Synced version, List<Manifest> manifests, String... arguments)
            throws IOException, InterruptedException {
        if (manifests.isEmpty()) {
            return List.of();
        }
        var file =
                tools.write(
                        manifests.stream()
                                .map(each -> withKeptFields(each, version.policy()))
                                .toList());
        return installer
                .kubectl(
                        new Version.Plain(version.label(), file, manifests),
                        Stream.concat(
                                        Stream.of(arguments),
                                        Stream.of("--field-manager=" + version.policy().manager()))
                                .toList())
                .attempt()
                .rejections();
    }

    private ObjectNode withKeptFields(Manifest manifest, SyncPolicy policy) {
        var object = manifest.object().deepCopy();
        var live = cluster.live(manifest);
        for (var field : policy.keptFields(object)) {
            var pointer = JsonPointer.compile(field);
            if (live != null
                    && !live.at(pointer).isMissingNode()
                    && object.at(pointer.head()) instanceof ObjectNode parent) {
                parent.set(pointer.last().getMatchingProperty(), live.at(pointer));
            }
        }
        return object;
    }

    private void delete(List<Manifest> manifests) {
        manifests.stream()
                .flatMap(each -> Stream.ofNullable(cluster.live(each)))
                .forEach(cluster::delete);
    }

    /** Deletes objects, and waits for their finalizers. */
    private void recreate(List<Manifest> manifests) throws InterruptedException {
        delete(manifests);
        if (manifests.stream().anyMatch(each -> cluster.live(each) != null)) {
            cluster.settle();
        }
    }
}
