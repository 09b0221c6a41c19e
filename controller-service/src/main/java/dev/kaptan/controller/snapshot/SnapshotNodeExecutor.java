package dev.kaptan.controller.snapshot;

import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.volume.PersistentVolumeMatcher;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.directory.NodeDirectoryRef;
import dev.kaptan.controller.directory.PerNodeConcurrencyLimiter;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.plugin.controller.ReconcileResult;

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
 * Creates, checks and deletes snapshots on nodes, and writes each result to the
 * VolumeSnapshotContent's status. An unreachable node is retried every 30 seconds and does not
 * block other nodes.
 */
final class SnapshotNodeExecutor {
    private static final int MAX_CALLS_PER_NODE = 4;
    private static final Duration BUSY_RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration UNREACHABLE_RETRY_DELAY = Duration.ofSeconds(30);

    /** The HTTP status codes that mean that a node is unreachable; 0 means no response. */
    private static final Set<Integer> UNREACHABLE_CODES = Set.of(0, 502, 503, 504);

    private final NodeDirectoryClient directories;
    private final SnapshotWriter writer;
    private final Store<Node> nodes;
    private final Store<PersistentVolume> volumes;
    private final InstantSource clock;
    private final PerNodeConcurrencyLimiter nodeLimiter =
            new PerNodeConcurrencyLimiter(MAX_CALLS_PER_NODE);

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

    ReconcileResult execute(SnapshotStep.NodeStep step) throws InterruptedException {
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

    private ReconcileResult attempt(
            SnapshotContentView content, String reason, String what, NodeCall nodeCall)
            throws InterruptedException {
        try {
            return nodeCall.run();
        } catch (RuntimeException failure) {
            if (DynamicClient.isConflict(failure)) {
                throw failure; // the informer cache was stale
            }
            var message = what + ": " + SnapshotErrorPlanner.quoted(reason(failure));
            var now = clock.instant();
            if (SnapshotErrorPlanner.shouldReplace(message, content.error(), now)) {
                var shown = Map.of("message", message, "time", ApiTimestamps.seconds(now));
                status(content, Map.of("readyToUse", false, "error", shown));
                writer.recordEvent(
                        new SnapshotStep.RecordEvent(content.object(), true, reason, message));
            }
            return isUnreachable(failure)
                    ? ReconcileResult.requeueAfter(UNREACHABLE_RETRY_DELAY)
                    : ReconcileResult.retry();
        }
    }

    private static boolean isUnreachable(RuntimeException failure) {
        return failure instanceof KubernetesClientException response
                && UNREACHABLE_CODES.contains(response.getCode());
    }

    private static String reason(RuntimeException failure) {
        var why = FailureMessage.of(failure);
        return isUnreachable(failure) ? "the node with the data does not respond: " + why : why;
    }

    private ReconcileResult take(SnapshotContentView content) throws InterruptedException {
        var volume = NodeDirectoryRef.parse(content.volume());
        requireNode(volume);
        return withNodeLimit(
                volume.node(),
                () -> {
                    var snapshot = snapshotHandle(content, volume);
                    if (!directories.createSnapshot(snapshot, volume.name())) {
                        if (content.object().get("status", "readyToUse") == null) {
                            status(content, Map.of("readyToUse", false));
                        }
                        return ReconcileResult.requeueAfter(BUSY_RETRY_DELAY);
                    }
                    var source = volumes.get(null, volume.name());
                    markReady(
                            content,
                            snapshot,
                            source == null
                                    ? null
                                    : PersistentVolumeMatcher.capacity(source).longValue());
                    return ReconcileResult.done();
                });
    }

    /** Returns the handle of the snapshot's directory, named {@code snapshot-UID} as upstream. */
    private static NodeDirectoryRef snapshotHandle(
            SnapshotContentView content, NodeDirectoryRef volume) {
        return new NodeDirectoryRef(volume.node(), "snapshot-" + content.snapshotUid());
    }

    private ReconcileResult find(SnapshotContentView content) throws InterruptedException {
        var snapshot = NodeDirectoryRef.parse(content.preProvisionedHandle());
        requireNode(snapshot);
        return withNodeLimit(
                snapshot.node(),
                () -> {
                    if (!directories.hasSnapshot(snapshot)) {
                        throw new IllegalStateException("there is no snapshot " + snapshot);
                    }
                    markReady(content, snapshot, null);
                    return ReconcileResult.done();
                });
    }

    private void requireNode(NodeDirectoryRef directory) {
        if (nodes.get(null, directory.node()) == null) {
            throw new IllegalStateException(
                    "node %s, which stored %s, no longer exists"
                            .formatted(directory.node(), directory.name()));
        }
    }

    private void markReady(
            SnapshotContentView content, NodeDirectoryRef snapshot, @Nullable Long size)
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

    /**
     * Deletes the snapshot's data unless its Node is gone, then removes the content's finalizer.
     */
    private ReconcileResult erase(SnapshotContentView content) throws InterruptedException {
        var snapshot = directory(content);
        if (snapshot == null || nodes.get(null, snapshot.node()) == null) {
            writer.patch(SnapshotContentPlanner.removeFinalizer(content));
            return ReconcileResult.done();
        }
        return withNodeLimit(
                snapshot.node(),
                () -> {
                    try {
                        directories.removeSnapshot(snapshot);
                    } catch (RuntimeException failure) {
                        writer.recordEvent(
                                new SnapshotStep.RecordEvent(
                                        content.object(),
                                        true,
                                        "SnapshotDeleteError",
                                        "Failed to delete snapshot: " + reason(failure)));
                        return isUnreachable(failure)
                                ? ReconcileResult.requeueAfter(UNREACHABLE_RETRY_DELAY)
                                : ReconcileResult.retry();
                    }
                    writer.patch(SnapshotContentPlanner.removeFinalizer(content));
                    return ReconcileResult.done();
                });
    }

    /** Returns the snapshot's directory, or null if the content has no valid handle. */
    private static @Nullable NodeDirectoryRef directory(SnapshotContentView content) {
        try {
            return content.volume() == null
                    ? NodeDirectoryRef.parse(
                            Objects.requireNonNullElse(content.preProvisionedHandle(), ""))
                    : snapshotHandle(content, NodeDirectoryRef.parse(content.volume()));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private ReconcileResult withNodeLimit(String node, NodeCall nodeCall)
            throws InterruptedException {
        if (!nodeLimiter.tryAcquire(node)) {
            return ReconcileResult.requeueAfter(BUSY_RETRY_DELAY);
        }
        try {
            return nodeCall.run();
        } finally {
            nodeLimiter.release(node);
        }
    }
}
