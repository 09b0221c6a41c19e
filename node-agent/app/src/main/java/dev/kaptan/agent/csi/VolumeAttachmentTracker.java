package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.DriverException;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Backoff;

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
 * Agrees with the controllers on which volumes are attached to this node. The node says first that
 * it uses a volume, then looks whether it is attached; a controller says first that it no longer
 * is, then looks whether the node uses it. So no volume is taken away while it is mounted.
 */
public final class VolumeAttachmentTracker {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeAttachmentTracker.class);

    /** The kubelet's. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Backoff LOOKS =
            Backoff.exponential(Duration.ofMillis(100), Duration.ofSeconds(2));

    private final KubeletDirectory kubelet;
    private final StorageApi api;
    private final InstantSource clock;
    private volatile boolean changed = true;

    public VolumeAttachmentTracker(KubeletDirectory kubelet, StorageApi api, InstantSource clock) {
        this.kubelet = kubelet;
        this.api = api;
        this.clock = clock;
    }

    /**
     * Waits until a volume is attached that is noted on disk already, and returns what the attacher
     * tells its driver.
     *
     * @param wanted whether its Pod still wants it
     * @throws IOException saying why it is not attached
     */
    Map<String, String> await(CsiVolumeData volume, BooleanSupplier wanted) throws IOException {
        var end = clock.instant().plus(PATIENCE);
        for (int looks = 0; true; looks++) {
            boolean reported = isAttached(reportUse(), volume);
            var attachment = api.attachment(volume.attachment());
            var context = reported && attachment != null ? context(attachment) : null;
            if (context != null) {
                return context;
            }
            if (!wanted.getAsBoolean()) {
                throw DriverException.of("the Pod does not want it any more");
            }
            if (clock.instant().isAfter(end)) {
                throw DriverException.of(
                        "timed out waiting for its attachment to this node" + error(attachment));
            }
            sleep(LOOKS.after(looks));
        }
    }

    private static boolean isAttached(Node node, CsiVolumeData volume) {
        return node.getStatus().getVolumesAttached().stream()
                .anyMatch(each -> each.getName().equals(volume.inStatus()));
    }

    /** Null while the volume is not attached, or not for long. */
    private static @Nullable Map<String, String> context(VolumeAttachment attachment) {
        var status = attachment.getStatus();
        if (OwnerReferences.terminating(attachment)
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
            throw new IOException("the agent stops", stopping);
        }
    }

    /** What is noted on disk has changed. */
    void changed() {
        changed = true;
    }

    /** Tells the controllers what has changed, if anything has. */
    void look() {
        if (!changed) {
            return;
        }
        changed = false;
        try {
            var told = reportUse();
        } catch (RuntimeException away) {
            changed = true;
            LOG.debug("volumes in use are not reported yet: {}", FailureMessage.of(away));
        }
    }

    private Node reportUse() {
        return api.changeNodeStatus(node ->
                new NodeBuilder(node)
                        .editOrNewStatus()
                        .withVolumesInUse(inUse())
                        .endStatus()
                        .build());
    }

    private List<String> inUse() {
        try {
            return kubelet.published().stream()
                    .map(VolumeAttachmentTracker::note)
                    .filter(Objects::nonNull)
                    .filter(note -> !note.attachment().isEmpty())
                    .map(CsiVolumeData::inStatus)
                    .distinct()
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable CsiVolumeData note(CsiVolumeDirectory place) {
        try {
            return place.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
