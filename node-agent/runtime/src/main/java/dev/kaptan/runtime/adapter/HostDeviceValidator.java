package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.nio.file.Files;
import java.nio.file.Path;

/** Validates the host device files that containers request. */
public final class HostDeviceValidator {

    private HostDeviceValidator() {}

    /**
     * Returns the device path, or throws if it is a directory. Engines would expose every device
     * file in a directory, including any that another container created there.
     *
     * @throws ContainerRuntimeException of {@link Kind#CREATE} for a directory
     */
    public static String require(String path) {
        if (Files.isDirectory(Path.of(path))) {
            throw ContainerRuntimeException.of(
                    Kind.CREATE, "a directory cannot be given as a device");
        }
        return path;
    }
}
