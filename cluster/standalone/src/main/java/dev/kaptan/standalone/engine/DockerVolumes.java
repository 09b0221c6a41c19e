package dev.kaptan.standalone.engine;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.OuterEngine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** The named volumes of the engine that the {@code docker} command would use. */
public final class DockerVolumes {

    private DockerVolumes() {}

    /**
     * Returns the directory of a volume, or null if there is no such volume.
     *
     * @throws IOException if this user cannot reach its files, or the engine does not respond
     */
    public static @Nullable Path directoryOf(String name) throws IOException {
        var address = DockerEndpointFinder.current().address();
        if (new NodeEngine.Docker(address).isMissing()) {
            return null;
        }
        try (var engine = new OuterEngine(address)) {
            var volume = engine.callIfPresent(docker -> docker.inspectVolumeCmd(name).exec());
            if (volume == null) {
                return null;
            }
            var directory = Path.of(volume.getMountpoint());
            // With another driver or with options, Docker mounts it only for its own containers.
            if (!"local".equals(volume.getDriver())
                    || !Objects.requireNonNullElse(volume.getOptions(), Map.of()).isEmpty()
                    || !Files.isDirectory(directory)) {
                throw new IOException(
                        "Docker keeps its files where only containers reach them. Copy them to a"
                                + " directory, and mount that");
            }
            return directory;
        } catch (ContainerRuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
