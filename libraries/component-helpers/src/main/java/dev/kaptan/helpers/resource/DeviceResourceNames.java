package dev.kaptan.helpers.resource;

/** The names by which DRA devices stand for extended resources (KEP-5004). */
public final class DeviceResourceNames {

    /** Followed by the name of a DeviceClass, it is an extended resource. */
    public static final String CLASS_PREFIX = "deviceclass.resource.kubernetes.io/";

    /** Marks the ResourceClaim that the scheduler creates for a Pod's extended resources. */
    public static final String CLAIM_ANNOTATION = "resource.kubernetes.io/extended-resource-claim";

    private DeviceResourceNames() {}
}
