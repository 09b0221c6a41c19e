package dev.kaptan.rehearsal.tool;

import dev.kaptan.observation.manifest.Manifest;

import java.nio.file.Path;
import java.util.List;

/** One version of an application, on this host. */
public sealed interface Version {

    /** Returns what the user has called it. */
    String label();

    /**
     * A chart.
     *
     * @param path a directory or an archive
     * @param values the options that set its values
     * @param crds those of its {@code crds/} folders
     */
    record Chart(String label, Path path, List<String> values, List<Manifest> crds)
            implements Version {}

    /**
     * Manifests, or the output of a kustomization.
     *
     * @param path a file or a directory
     */
    record Plain(String label, Path path, List<Manifest> manifests) implements Version {}
}
