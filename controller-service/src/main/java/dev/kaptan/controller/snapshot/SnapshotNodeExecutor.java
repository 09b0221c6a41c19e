package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.directory.DirectoryHandle;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.directory.PerNodeLimiter;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Has nodes take, find and remove snapshots, and says on contents what came of it. A node that does
 * not answer is asked again every half minute, and holds up no other.
 */
final class SnapshotNodeExecutor {
    private static final int AT_ONE_NODE = 4;
    private static final Duration BUSY = Duration.ofSeconds(1);
    private static final Duration AWAY = Duration.ofSeconds(30);

    /** Of a proxy that does not reach a node; 0 where nothing answered at all. */
    private static final Set<Integer> NO_ANSWER = Set.of(0, 502, 503, 504);

    private final NodeDirectoryClient directories;
    private final SnapshotWriter writer;
    private final Store<Node> nodes;
    private final Store<PersistentVolume> volumes;
    private final InstantSource clock;
    private final PerNodeLimiter turns = new PerNodeLimiter(AT_ONE_NODE);

    SnapshotNodeExecutor(
            NodeDirectoryClient directories,
            SnapshotWriter writer,
            Store<Node> nodes,
            Store<PersistentVolume> volumes,
            InstantSource clock) {
        this.directories = directories;
        this.writer = writer;
        this.nodes = nodes;
        this.volumes = volumes;
        this.clock = clock;
    }

    private interface NodeCall {
        ReconcileResult run() throws InterruptedException;
    }

    ReconcileResult carryOut(SnapshotStep.NodeStep step) throws InterruptedException {
        return switch (step) {
            case SnapshotStep.CreateOnNode(var content) ->
                    attempt(
                            content,
                            "SnapshotCreationFailed",
                            "Failed to create snapshot: failed to take snapshot of the volume "
                                    + content.volume(),
                            () -> take(content));
            case SnapshotStep.CheckOnNode(var content) ->
                    attempt(
                            content,
                            "SnapshotContentCheckandUpdateFailed",
                            "Failed to check and update snapshot content",
                            () -> find(content));
            case SnapshotStep.DeleteOnNode(var content) -> erase(content);
        };
    }

    private ReconcileResult attempt(SnapshotContentView content, String reason, String what, NodeCall work)
            throws InterruptedException {
        try {
            return work.run();
        } catch (RuntimeException failure) {
            if (DynamicClient.isConflict(failure)) {
                throw failure; // the mirror lagged
            }
            var message = what + ": " + SnapshotErrors.quoted(reason(failure));
            var now = clock.instant();
            if (SnapshotErrors.isNews(message, content.error(), now)) {
                var shown = Map.of("message", message, "time", ApiTimestamps.seconds(now));
                status(content, Map.of("readyToUse", false, "error", shown));
                writer.tell(new SnapshotStep.RecordEvent(content.object(), true, reason, message));
            }
            return isAway(failure) ? ReconcileResult.again(AWAY) : ReconcileResult.retry();
        }
    }

    private static boolean isAway(RuntimeException failure) {
        return failure instanceof KubernetesClientException answer
                && NO_ANSWER.contains(answer.getCode());
    }

    private static String reason(RuntimeException failure) {
        var why = FailureMessage.of(failure);
        return isAway(failure) ? "the node with the data does not answer: " + why : why;
    }

    private ReconcileResult take(SnapshotContentView content) throws InterruptedException {
        var volume = DirectoryHandle.parse(content.volume());
        requireNode(volume);
        return inTurn(
                volume.node(),
                () -> {
                    var snapshot = taken(content, volume);
                    if (!directories.take(snapshot, volume.name())) {
                        if (content.object().get("status", "readyToUse") == null) {
                            status(content, Map.of("readyToUse", false));
                        }
                        return ReconcileResult.again(BUSY);
                    }
                    var source = volumes.get(null, volume.name());
                    ready(
                            content,
                            snapshot,
                            source == null ? null : PersistentVolumeMatcher.capacity(source).longValue());
                    return ReconcileResult.done();
                });
    }

    /** By upstream's names of snapshots. */
    private static DirectoryHandle taken(SnapshotContentView content, DirectoryHandle volume) {
        return new DirectoryHandle(volume.node(), "snapshot-" + content.snapshotUid());
    }

    private ReconcileResult find(SnapshotContentView content) throws InterruptedException {
        var snapshot = DirectoryHandle.parse(content.preparedHandle());
        requireNode(snapshot);
        return inTurn(
                snapshot.node(),
                () -> {
                    if (!directories.has(snapshot)) {
                        throw new IllegalStateException("there is no snapshot " + snapshot);
                    }
                    ready(content, snapshot, null);
                    return ReconcileResult.done();
                });
    }

    private void requireNode(DirectoryHandle directory) {
        if (nodes.get(null, directory.node()) == null) {
            throw new IllegalStateException(
                    "node %s is gone, and %s with it"
                            .formatted(directory.node(), directory.name()));
        }
    }

    private void ready(SnapshotContentView content, DirectoryHandle snapshot, @Nullable Long size)
            throws InterruptedException {
        var now = clock.instant();
        var status = new LinkedHashMap<String, @Nullable Object>();
        status.put("snapshotHandle", snapshot.toString());
        status.put("creationTime", nanos(now));
        status.put("readyToUse", true);
        status.put("error", null);
        if (size != null) {
            status.put("restoreSize", size);
        }
        status(content, status);
    }

    private static long nanos(Instant time) {
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }

    private void status(SnapshotContentView content, Map<String, ? extends @Nullable Object> status)
            throws InterruptedException {
        writer.patch(new SnapshotStep.Patch(content.object(), true, Map.of("status", status)));
    }

    /** What lay on a Node that is gone went with it. */
    private ReconcileResult erase(SnapshotContentView content) throws InterruptedException {
        var snapshot = directory(content);
        if (snapshot == null || nodes.get(null, snapshot.node()) == null) {
            writer.patch(SnapshotContentPlanner.release(content));
            return ReconcileResult.done();
        }
        return inTurn(
                snapshot.node(),
                () -> {
                    try {
                        directories.removeSnapshot(snapshot);
                    } catch (RuntimeException failure) {
                        writer.tell(
                                new SnapshotStep.RecordEvent(
                                        content.object(),
                                        true,
                                        "SnapshotDeleteError",
                                        "Failed to delete snapshot: " + reason(failure)));
                        return isAway(failure) ? ReconcileResult.again(AWAY) : ReconcileResult.retry();
                    }
                    writer.patch(SnapshotContentPlanner.release(content));
                    return ReconcileResult.done();
                });
    }

    /** Null for a content that never had any data, since it names none. */
    private static @Nullable DirectoryHandle directory(SnapshotContentView content) {
        try {
            return content.volume() == null
                    ? DirectoryHandle.parse(Objects.requireNonNullElse(content.preparedHandle(), ""))
                    : taken(content, DirectoryHandle.parse(content.volume()));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private ReconcileResult inTurn(String node, NodeCall work) throws InterruptedException {
        if (!turns.enter(node)) {
            return ReconcileResult.again(BUSY);
        }
        try {
            return work.run();
        } finally {
            turns.leave(node);
        }
    }
}
