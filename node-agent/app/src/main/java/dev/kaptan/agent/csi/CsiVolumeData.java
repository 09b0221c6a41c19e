package dev.kaptan.agent.csi;

import dev.kaptan.client.volume.CsiVolumeNames;

import java.util.HashMap;
import java.util.Map;

/**
 * What the agent asked a driver for at one place. Its file has upstream's keys, which some drivers
 * read, and a few more.
 *
 * @param name of the PersistentVolume, or of the Pod's volume
 * @param inline whether the Pod describes the volume itself
 * @param attachment name of the VolumeAttachment that it needs; "" for none
 * @param boot of the machine in which it was asked for
 * @param done whether the driver has done it
 * @param mounted whether something was mounted there then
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

    static CsiVolumeData asked(CsiVolume volume, String attachment, String boot) {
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

    String inStatus() {
        return CsiVolumeNames.inStatus(driver, handle);
    }

    boolean sameVolumeAs(CsiVolumeData other) {
        return driver.equals(other.driver) && handle.equals(other.handle);
    }

    Map<String, String> texts() {
        var texts = new HashMap<String, String>();
        texts.put("driverName", driver);
        texts.put("volumeHandle", handle);
        texts.put("specVolID", name);
        texts.put("volumeLifecycleMode", inline ? EPHEMERAL : "Persistent");
        texts.put("attachmentID", attachment);
        texts.put("bootID", boot);
        texts.put("done", String.valueOf(done));
        texts.put("mounted", String.valueOf(mounted));
        return texts;
    }

    static CsiVolumeData of(Map<String, String> texts) {
        return new CsiVolumeData(
                texts.getOrDefault("driverName", ""),
                texts.getOrDefault("volumeHandle", ""),
                texts.getOrDefault("specVolID", ""),
                EPHEMERAL.equals(texts.get("volumeLifecycleMode")),
                texts.getOrDefault("attachmentID", ""),
                texts.getOrDefault("bootID", ""),
                Boolean.parseBoolean(texts.get("done")),
                Boolean.parseBoolean(texts.get("mounted")));
    }
}
