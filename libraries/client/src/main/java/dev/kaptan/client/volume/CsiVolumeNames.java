package dev.kaptan.client.volume;

import dev.kaptan.service.Sha256;

/** Names by which kubelets, controllers and attachers know volumes of CSI drivers: upstream's. */
public final class CsiVolumeNames {

    /** On a Node: controllers attach its volumes, and not the node itself. */
    public static final String MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach";

    private CsiVolumeNames() {}

    /** In {@code volumesInUse} and {@code volumesAttached} of a Node's status. */
    public static String inStatus(String driver, String handle) {
        return "kubernetes.io/csi/" + driver + "^" + handle;
    }

    /** The VolumeAttachment of a volume to a Node. */
    public static String attachment(String driver, String handle, String node) {
        return "csi-" + Sha256.hex(handle + driver + node);
    }

    /** The handle of a volume that a Pod describes itself. */
    public static String inlineHandle(String podUid, String volume) {
        return "csi-" + Sha256.hex(podUid + volume);
    }
}
