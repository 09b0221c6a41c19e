package dev.kaptan.agent.csi;

import dev.kaptan.client.volume.CsiVolumeNames;

import java.util.HashMap;
import java.util.Map;

/**
 * The contents of {@code vol_data.json}, which records the agent's request to a CSI driver for one
 * volume. The file has upstream's keys, which some drivers read, plus some of its own.
 *
 * @param name the name of the PersistentVolume or of the Pod's volume
 * @param inline whether it is an inline ephemeral volume
 * @param attachment the name of the required VolumeAttachment, or ""
 * @param boot the host's boot ID at the time of the request
 * @param done whether the driver has completed the request
 * @param mounted whether the volume's path was a mount point when the request completed
 */
record CsiVolumeData(
        String driver,
        String handle,
        String name,
        boolean inline,
        String attachment,
        String boot,
        boolean done,
        boolean mounted) {

    private static final String EPHEMERAL = "Ephemeral";

    static CsiVolumeData requested(CsiVolume volume, String attachment, String boot) {
        return new CsiVolumeData(
                volume.driver(),
                volume.handle(),
                volume.name(),
                volume.inline(),
                attachment,
                boot,
                false,
                false);
    }

    CsiVolumeData done(boolean nowMounted) {
        return new CsiVolumeData(driver, handle, name, inline, attachment, boot, true, nowMounted);
    }

    String uniqueName() {
        return CsiVolumeNames.inStatus(driver, handle);
    }

    boolean sameVolumeAs(CsiVolumeData other) {
        return driver.equals(other.driver) && handle.equals(other.handle);
    }

    Map<String, String> toMap() {
        var values = new HashMap<String, String>();
        values.put("driverName", driver);
        values.put("volumeHandle", handle);
        values.put("specVolID", name);
        values.put("volumeLifecycleMode", inline ? EPHEMERAL : "Persistent");
        values.put("attachmentID", attachment);
        values.put("bootID", boot);
        values.put("done", String.valueOf(done));
        values.put("mounted", String.valueOf(mounted));
        return values;
    }

    static CsiVolumeData of(Map<String, String> values) {
        return new CsiVolumeData(
                values.getOrDefault("driverName", ""),
                values.getOrDefault("volumeHandle", ""),
                values.getOrDefault("specVolID", ""),
                EPHEMERAL.equals(values.get("volumeLifecycleMode")),
                values.getOrDefault("attachmentID", ""),
                values.getOrDefault("bootID", ""),
                Boolean.parseBoolean(values.get("done")),
                Boolean.parseBoolean(values.get("mounted")));
    }
}
