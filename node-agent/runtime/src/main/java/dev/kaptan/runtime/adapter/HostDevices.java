package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import java.nio.file.Files;
import java.nio.file.Path;

/** Device files of the host, as containers ask for them. */
public final class HostDevices {

    private HostDevices() {}

    /**
     * Returns the path unless it is a directory. Engines open every device to a container that they find in one, also those that another container has made in its volume.
     * @throws ContainerRuntimeException of {@link Kind#CREATE} for a directory
     */
    public static String require(String path) {
        if (Files.isDirectory(Path.of(path))) {
            throw ContainerRuntimeException.of(Kind.CREATE, "a directory cannot be given as a device");
        }
        return path;
    }
}
