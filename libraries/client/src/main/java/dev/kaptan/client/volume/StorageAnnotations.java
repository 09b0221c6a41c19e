package dev.kaptan.client.volume;

/**
 * The annotations through which the PersistentVolume controller, the scheduler and provisioners
 * coordinate.
 */
public final class StorageAnnotations {

    /** On a claim: binding has completed, and the claim is never bound to another volume. */
    public static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    /** On a claim or volume: bound by the PersistentVolume controller, not by a user. */
    public static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    /** On a volume: the provisioner that created it and is responsible for deleting it. */
    public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

    /** On a claim: the provisioner that should create its volume. */
    public static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

    /** {@link #PROVISIONER} for older provisioners. */
    public static final String BETA_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";

    /** On a claim: the Node that the scheduler chose for its first Pod. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** On a StorageClass: marks it as the default for claims without a class. */
    public static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    static final String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";

    private StorageAnnotations() {}
}
