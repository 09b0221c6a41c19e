package dev.kaptan.client.volume;

/**
 * The annotations through which the PersistentVolume controller, the scheduler and provisioners
 * coordinate.
 */
public final class StorageAnnotations {

    /** Marks a claim whose binding is complete. Such a claim is never bound to another volume. */
    public static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    /** Marks a claim or volume that the PersistentVolume controller bound, rather than a user. */
    public static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    /** Names the provisioner that created a volume and is responsible for deleting it. */
    public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

    /** Names the provisioner that should create a claim's volume. */
    public static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

    /** The beta form of {@link #PROVISIONER}, which older provisioners read. */
    public static final String BETA_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";

    /** Names the Node that the scheduler chose for a claim's first Pod. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** Marks the default StorageClass, used for claims that specify none. */
    public static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    static final String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";

    private StorageAnnotations() {}
}
