package dev.kaptan.runtime;

/** A device that a container may use. */
public sealed interface Device {

    /**
     * A device file of the host.
     *
     * @param permissions the device cgroup permissions: {@code r}, {@code w} and {@code m} (mknod)
     */
    record DeviceNode(String hostPath, String containerPath, String permissions) implements Device {

        public static final String ALL_PERMISSIONS = "rwm";

        public DeviceNode {
            ArgumentChecks.absolute("hostPath", hostPath);
            ArgumentChecks.absolute("containerPath", containerPath);
            if (!permissions.matches("[rwm]{1,3}")) {
                throw new IllegalArgumentException(
                        "device permissions must be a subset of rwm, not '" + permissions + "'");
            }
        }
    }

    /**
     * A device defined by a <a
     * href="https://github.com/cncf-tags/container-device-interface">CDI</a> specification on the
     * host. Only for engines with {@link RuntimeFeature#CDI}.
     *
     * @param name for example {@code vendor.com/gpu=0}
     */
    record CdiDevice(String name) implements Device {
        public CdiDevice {
            ArgumentChecks.notBlank("name", name);
        }
    }

    /** An annotation with which a device plugin instructs the OCI runtime. Docker ignores it. */
    record RuntimeAnnotation(String key, String value) implements Device {}
}
