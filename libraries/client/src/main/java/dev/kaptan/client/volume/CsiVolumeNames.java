package dev.kaptan.client.volume;

import dev.kaptan.service.Sha256;

/**
 * Computes the upstream-compatible names by which kubelets, controllers and attachers identify CSI
 * volumes.
 */
public final class CsiVolumeNames {

    /** The Node annotation that makes the attach/detach controller attach the Node's volumes. */
    public static final String MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach";

    private CsiVolumeNames() {}

    /**
     * Returns the name used in {@code volumesInUse} and {@code volumesAttached} of a Node's status.
     */
    public static String inStatus(String driver, String handle) {
        return "kubernetes.io/csi/" + driver + "^" + handle;
    }

    /** Returns the name of the VolumeAttachment for a volume and a Node. */
    public static String attachment(String driver, String handle, String node) {
        return "csi-" + Sha256.hex(handle + driver + node);
    }

    /** Returns the volume handle of an inline CSI volume. */
    public static String inlineHandle(String podUid, String volume) {
        return "csi-" + Sha256.hex(podUid + volume);
    }
}
