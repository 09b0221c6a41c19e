package dev.kaptan.client.volume;

/** Annotations by which binder, scheduler and provisioners talk with each other. */
public final class StorageAnnotations {

    /** On a claim: it has had its volume, and never gets another one. */
    public static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    /** On a claim or volume: the binder set its reference to the other one, not a user. */
    public static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    /** On a volume: the provisioner that made it, and that removes it. */
    public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

    /** On a claim: the provisioner that shall make its volume. */
    public static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

    /** {@link #PROVISIONER} for older provisioners. */
    public static final String BETA_PROVISIONER = "volume.beta.kubernetes.io/storage-provisioner";

    /** On a claim: the Node that the scheduler chose for its first Pod. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** On a StorageClass: claims without a class get it. */
    public static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    static final String BETA_CLASS = "volume.beta.kubernetes.io/storage-class";

    private StorageAnnotations() {}
}
