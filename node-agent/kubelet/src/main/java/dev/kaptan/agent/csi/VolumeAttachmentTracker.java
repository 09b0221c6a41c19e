package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.helpers.time.Deadline;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Coordinates volume attachment with the attach/detach controller. The node reports a volume as in
 * use before it checks that the volume is attached. The controller reports a volume as detached
 * before it checks that the volume is unused. This ordering ensures that a mounted volume is never
 * detached.
 */
public final class VolumeAttachmentTracker {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeAttachmentTracker.class);

    /** How long to wait for a volume to be attached; the same as in the kubelet. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Backoff POLL_BACKOFF =
            Backoff.exponential(Duration.ofMillis(100), Duration.ofSeconds(2));

    private final KubeletDirectory kubelet;
    private final StorageApi api;
    private final InstantSource clock;
    private volatile boolean dirty = true;

    public VolumeAttachmentTracker(KubeletDirectory kubelet, StorageApi api, InstantSource clock) {
        this.kubelet = kubelet;
        this.api = api;
        this.clock = clock;
    }

    /**
     * Waits until a volume is attached, and returns its publish context. The volume's {@code
     * vol_data.json} must already exist.
     *
     * @param stillDesired whether the Pod still needs the volume
     * @throws IOException with the reason why the volume is not attached
     */
    Map<String, String> await(CsiVolumeData volume, BooleanSupplier stillDesired)
            throws IOException {
        var deadline = Deadline.in(TIMEOUT, clock);
        for (int attempts = 0; true; attempts++) {
            boolean reported = isAttached(reportVolumesInUse(), volume);
            var attachment = api.attachment(volume.attachment());
            var context = reported && attachment != null ? context(attachment) : null;
            if (context != null) {
                return context;
            }
            if (!stillDesired.getAsBoolean()) {
                throw PluginDriverException.of("the Pod no longer needs the volume");
            }
            if (deadline.isExpired()) {
                throw PluginDriverException.of(
                        "timed out waiting for its attachment to this node" + error(attachment));
            }
            sleep(POLL_BACKOFF.after(attempts));
        }
    }

    private static boolean isAttached(Node node, CsiVolumeData volume) {
        return node.getStatus().getVolumesAttached().stream()
                .anyMatch(each -> each.getName().equals(volume.uniqueName()));
    }

    /** Returns the publish context, or null if the volume is not attached or is being detached. */
    private static @Nullable Map<String, String> context(VolumeAttachment attachment) {
        var status = attachment.getStatus();
        if (OwnerReferences.isTerminating(attachment)
                || status == null
                || !Boolean.TRUE.equals(status.getAttached())) {
            return null;
        }
        return status.getAttachmentMetadata() == null ? Map.of() : status.getAttachmentMetadata();
    }

    private static String error(@Nullable VolumeAttachment attachment) {
        return attachment == null
                        || attachment.getStatus() == null
                        || attachment.getStatus().getAttachError() == null
                ? ""
                : ": " + attachment.getStatus().getAttachError().getMessage();
    }

    private static void sleep(Duration pause) throws IOException {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("the agent is stopping", stopping);
        }
    }

    /** Signals that the set of volumes in use has changed and must be reported. */
    void markDirty() {
        dirty = true;
    }

    /** Updates the Node's {@code volumesInUse} if {@link #markDirty} was called. */
    void reportIfDirty() {
        if (!dirty) {
            return;
        }
        dirty = false;
        try {
            var reported = reportVolumesInUse();
        } catch (RuntimeException away) {
            dirty = true;
            LOG.debug("volumes in use are not reported yet: {}", FailureMessage.of(away));
        }
    }

    private Node reportVolumesInUse() {
        return api.updateNodeStatus(node ->
                new NodeBuilder(node)
                        .editOrNewStatus()
                        .withVolumesInUse(inUse())
                        .endStatus()
                        .build());
    }

    private List<String> inUse() {
        try {
            return kubelet.published().stream()
                    .map(VolumeAttachmentTracker::readVolumeData)
                    .filter(Objects::nonNull)
                    .filter(note -> !note.attachment().isEmpty())
                    .map(CsiVolumeData::uniqueName)
                    .distinct()
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable CsiVolumeData readVolumeData(CsiVolumeDirectory volumeDirectory) {
        try {
            return volumeDirectory.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
