package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.nio.file.Files;
import java.nio.file.Path;

/** Validates the host device files that containers request. */
public final class HostDeviceValidator {

    private HostDeviceValidator() {}

    /**
     * Returns the path unless it is a directory. Engines would grant access to every device in a
     * directory, including those that another container created in its volume.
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
