package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.csi.api.Csi.NodeUnpublishVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeUnstageVolumeRequest;
import dev.kaptan.runtime.host.HostMounts;

import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Unpublishes and unstages CSI volumes. Uses only the {@code vol_data.json} files on disk, because
 * the Pod object may already be gone.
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
        for (var volumeDirectory : kubelet.publishedOf(podUid)) {
            try {
                release(volumeDirectory);
            } catch (IOException rejected) {
                failure = failure == null ? rejected : failure;
            }
        }
        attachments.reportIfDirty();
        if (failure != null) {
            throw failure;
        }
    }

    private void release(CsiVolumeDirectory volumeDirectory) throws IOException {
        var volumeData = volumeDirectory.read();
        if (volumeData == null) {
            HostMounts.unmountBelow(volumeDirectory.directory());
            volumeDirectory.remove();
        } else {
            locks.withLock(volumeData.uniqueName(), () -> release(volumeDirectory, volumeData));
        }
        kubelet.removeEmptyParents(volumeDirectory);
    }

    private void release(CsiVolumeDirectory volumeDirectory, CsiVolumeData volumeData)
            throws IOException {
        var driver = driver(volumeData);
        if (driver != null) {
            var request =
                    NodeUnpublishVolumeRequest.newBuilder()
                            .setVolumeId(volumeData.handle())
                            .setTargetPath(kubelet.toDriverPath(volumeDirectory.path()))
                            .build();
            callIgnoringNotFound(
                    volumeDirectory, () -> driver.call(stub -> stub.nodeUnpublishVolume(request)));
        }
        if (!volumeData.inline() && !isUsedByAnother(volumeDirectory, volumeData)) {
            unstage(driver, volumeData);
        }
        volumeDirectory.remove();
        attachments.markDirty();
    }

    /**
     * Returns the volume's driver. A missing driver is an error, unless a reboot has already
     * unmounted the volume; the result is then null.
     */
    private @Nullable RegisteredCsiDriver driver(CsiVolumeData volumeData) throws IOException {
        return volumeData.boot().equals(boot)
                ? drivers.require(volumeData.driver())
                : drivers.find(volumeData.driver());
    }

    private interface DriverCall {
        Object send() throws IOException;
    }

    /** Treats NOT_FOUND from the driver as success, unless the volume is still mounted. */
    private static void callIgnoringNotFound(CsiVolumeDirectory volumeDirectory, DriverCall call)
            throws IOException {
        try {
            var done = call.send();
        } catch (PluginDriverException rejected) {
            if (!rejected.is(Status.Code.NOT_FOUND) || volumeDirectory.isMounted()) {
                throw rejected;
            }
        }
    }

    private boolean isUsedByAnother(CsiVolumeDirectory own, CsiVolumeData volumeData)
            throws IOException {
        for (var volumeDirectory : kubelet.published()) {
            var other = volumeDirectory.equals(own) ? null : volumeDirectory.read();
            if (other != null && other.sameVolumeAs(volumeData)) {
                return true;
            }
        }
        return false;
    }

    private void unstage(@Nullable RegisteredCsiDriver driver, CsiVolumeData volumeData)
            throws IOException {
        var volumeDirectory = kubelet.staged(volumeData.driver(), volumeData.handle());
        if (volumeDirectory.read() == null) {
            return; // the driver does not stage volumes
        }
        if (driver != null) {
            var request =
                    NodeUnstageVolumeRequest.newBuilder()
                            .setVolumeId(volumeData.handle())
                            .setStagingTargetPath(kubelet.toDriverPath(volumeDirectory.path()))
                            .build();
            callIgnoringNotFound(
                    volumeDirectory, () -> driver.call(stub -> stub.nodeUnstageVolume(request)));
        }
        volumeDirectory.remove();
    }
}
