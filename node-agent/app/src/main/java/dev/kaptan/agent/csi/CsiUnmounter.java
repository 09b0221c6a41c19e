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
 * Gives back what drivers made for Pods, by the notes on disk alone: nobody may remember the Pod.
 *
 * @param boot names the machine's boot
 */
record CsiUnmounter(
        KubeletDirectory kubelet,
        CsiDriversStore drivers,
        VolumeAttachmentTracker attachments,
        KeyedMutex turns,
        String boot) {

    /**
     * Has everything undone that was done for a Pod, whose containers have ended. Idempotent.
     *
     * @throws IOException for the first volume that could not be given back; the others are
     */
    void release(String podUid) throws IOException {
        @Nullable IOException failure = null;
        for (var place : kubelet.publishedOf(podUid)) {
            try {
                release(place);
            } catch (IOException refused) {
                failure = failure == null ? refused : failure;
            }
        }
        attachments.look();
        if (failure != null) {
            throw failure;
        }
    }

    private void release(CsiVolumeDirectory place) throws IOException {
        var note = place.read();
        if (note == null) {
            HostMounts.removeBelow(place.directory());
            place.remove();
        } else {
            turns.take(note.inStatus(), () -> release(place, note));
        }
        kubelet.removeEmptyParents(place);
    }

    private void release(CsiVolumeDirectory place, CsiVolumeData note) throws IOException {
        var driver = driver(note);
        if (driver != null) {
            var request =
                    NodeUnpublishVolumeRequest.newBuilder()
                            .setVolumeId(note.handle())
                            .setTargetPath(kubelet.asKnown(place.path()))
                            .build();
            undo(place, () -> driver.call(stub -> stub.nodeUnpublishVolume(request)));
        }
        if (!note.inline() && !isUsedByAnother(place, note)) {
            unstage(driver, note);
        }
        place.remove();
        attachments.changed();
    }

    /** Null where the driver is gone and nothing of the volume can be left of an earlier boot. */
    private @Nullable RegisteredCsiDriver driver(CsiVolumeData note) throws IOException {
        return note.boot().equals(boot)
                ? drivers.require(note.driver())
                : drivers.find(note.driver());
    }

    private interface DriverCall {
        Object send() throws IOException;
    }

    /** A volume that the driver does not know any more needs no undoing. */
    private static void undo(CsiVolumeDirectory place, DriverCall call) throws IOException {
        try {
            var done = call.send();
        } catch (DriverException refused) {
            if (!refused.is(Status.Code.NOT_FOUND) || place.isMounted()) {
                throw refused;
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

    private void unstage(@Nullable RegisteredCsiDriver driver, CsiVolumeData note) throws IOException {
        var place = kubelet.staged(note.driver(), note.handle());
        if (place.read() == null) {
            return; // its driver stages nothing
        }
        if (driver != null) {
            var request =
                    NodeUnstageVolumeRequest.newBuilder()
                            .setVolumeId(note.handle())
                            .setStagingTargetPath(kubelet.asKnown(place.path()))
                            .build();
            undo(place, () -> driver.call(stub -> stub.nodeUnstageVolume(request)));
        }
        place.remove();
    }
}
