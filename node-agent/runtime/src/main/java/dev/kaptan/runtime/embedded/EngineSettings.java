package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.UserException;

import java.nio.file.Path;
import java.util.List;

/**
 * Settings of an embedded engine.
 *
 * @param directory holds all of the engine's data; one engine per directory
 * @param programs the directory with the engine's programs, which are downloaded if missing;
 *     several engines may share it
 * @param nodes the names of the nodes that use the engine; each gets its own runtime handler
 * @param registries the mirrors, credentials and TLS settings for pulls
 */
public record EngineSettings(
        Path directory, Path programs, List<String> nodes, RegistrySettings registries) {

    public EngineSettings {
        directory = directory.toAbsolutePath().normalize();
        programs = programs.toAbsolutePath().normalize();
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new UserException("nodes must name at least one node");
        }
    }

    /** Returns the default settings, with the programs inside the directory. */
    public static EngineSettings of(Path directory, List<String> nodes) {
        return new EngineSettings(
                directory,
                directory.resolve(EngineDirectoryLayout.PROGRAMS),
                nodes,
                RegistrySettings.NONE);
    }

    /** Returns a copy with a programs directory that survives the engine's removal. */
    public EngineSettings withPrograms(Path other) {
        return new EngineSettings(directory, other, nodes, registries);
    }

    /** Returns a copy with other registry settings. */
    public EngineSettings withRegistries(RegistrySettings other) {
        return new EngineSettings(directory, programs, nodes, other);
    }
}
