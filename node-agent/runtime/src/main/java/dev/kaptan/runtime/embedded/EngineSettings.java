package dev.kaptan.runtime.embedded;

import java.nio.file.Path;
import java.util.List;

/**
 * Where an engine lives and whom it serves.
 *
 * @param directory for everything the engine keeps; one engine a directory
 * @param programs directory with the engine's programs; filled if they are missing there. Several
 *     engines may share it
 * @param archives to take the programs from; empty for the machine's own or its packages
 * @param nodes that use the engine, each by a runtime handler of its name
 */
public record EngineSettings(
        Path directory, Path programs, List<ReleaseArchive> archives, List<String> nodes) {

    public EngineSettings {
        directory = directory.toAbsolutePath().normalize();
        programs = programs.toAbsolutePath().normalize();
        archives = List.copyOf(archives);
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("nodes must name at least one node");
        }
    }

    /** The usual ones, with the programs below the directory. */
    public static EngineSettings of(Path directory, List<String> nodes) {
        return new EngineSettings(
                directory, directory.resolve(EngineDirectoryLayout.PROGRAMS), List.of(), nodes);
    }

    /** The same, with programs that stay when the engine is removed. */
    public EngineSettings withPrograms(Path other) {
        return new EngineSettings(directory, other, archives, nodes);
    }

    /** The same, with the programs taken from archives. */
    public EngineSettings withArchives(List<ReleaseArchive> others) {
        return new EngineSettings(directory, programs, others, nodes);
    }
}
