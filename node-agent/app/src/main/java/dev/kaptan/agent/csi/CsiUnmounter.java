package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.DriverException;
import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.csi.api.Csi.NodeUnpublishVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeUnstageVolumeRequest;
import dev.kaptan.runtime.host.HostMounts;

import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Unpublishes and unstages CSI volumes using only the records on disk, because the Pod may no
 * longer be known.
 *
 * @param boot the host's boot ID
 */
record CsiUnmounter(
        KubeletDirectory kubelet,
        CsiDriversStore drivers,
        VolumeAttachmentTracker attachments,
        KeyedMutex locks,
        String boot) {

    /**
     * Unpublishes and unstages the volumes of a Pod whose containers have terminated. Idempotent.
     *
     * @throws IOException for the first volume that could not be released; the others are still
     *     released
     */
    void release(String podUid) throws IOException {
        @Nullable IOException failure = null;
        for (var place : kubelet.publishedOf(podUid)) {
            try {
                release(place);
            } catch (IOException rejected) {
                failure = failure == null ? rejected : failure;
            }
        }
        attachments.reportIfDirty();
        if (failure != null) {
            throw failure;
        }
    }

    private void release(CsiVolumeDirectory place) throws IOException {
        var note = place.read();
        if (note == null) {
            HostMounts.unmountBelow(place.directory());
            place.remove();
        } else {
            locks.withLock(note.uniqueName(), () -> release(place, note));
        }
        kubelet.removeEmptyParents(place);
    }

    private void release(CsiVolumeDirectory place, CsiVolumeData note) throws IOException {
        var driver = driver(note);
        if (driver != null) {
            var request =
                    NodeUnpublishVolumeRequest.newBuilder()
                            .setVolumeId(note.handle())
                            .setTargetPath(kubelet.toDriverPath(place.path()))
                            .build();
            callIgnoringNotFound(
                    place, () -> driver.call(stub -> stub.nodeUnpublishVolume(request)));
        }
        if (!note.inline() && !isUsedByAnother(place, note)) {
            unstage(driver, note);
        }
        place.remove();
        attachments.markDirty();
    }

    /**
     * Returns the volume's driver; null if it is not registered and a reboot has already unmounted
     * the volume.
     */
    private @Nullable RegisteredCsiDriver driver(CsiVolumeData note) throws IOException {
        return note.boot().equals(boot)
                ? drivers.require(note.driver())
                : drivers.find(note.driver());
    }

    private interface DriverCall {
        Object send() throws IOException;
    }

    /** Treats NOT_FOUND from the driver as success, unless the volume is still mounted. */
    private static void callIgnoringNotFound(CsiVolumeDirectory place, DriverCall call)
            throws IOException {
        try {
            var done = call.send();
        } catch (DriverException rejected) {
            if (!rejected.is(Status.Code.NOT_FOUND) || place.isMounted()) {
                throw rejected;
            }
        }
    }

    private boolean isUsedByAnother(CsiVolumeDirectory own, CsiVolumeData note) throws IOException {
        for (var place : kubelet.published()) {
            var other = place.equals(own) ? null : place.read();
            if (other != null && other.sameVolumeAs(note)) {
                return true;
            }
        }
        return false;
    }

    private void unstage(@Nullable RegisteredCsiDriver driver, CsiVolumeData note)
            throws IOException {
        var place = kubelet.staged(note.driver(), note.handle());
        if (place.read() == null) {
            return; // the driver does not stage volumes
        }
        if (driver != null) {
            var request =
                    NodeUnstageVolumeRequest.newBuilder()
                            .setVolumeId(note.handle())
                            .setStagingTargetPath(kubelet.toDriverPath(place.path()))
                            .build();
            callIgnoringNotFound(place, () -> driver.call(stub -> stub.nodeUnstageVolume(request)));
        }
        place.remove();
    }
}
