package dev.kaptan.rehearsal.tool;

import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;

/** One version of an application, on this host. */
public sealed interface Version {

    /** Returns what the user has called it. */
    String label();

    /** What happens to the CRDs in a chart's {@code crds/} folders in an upgrade. */
    enum CrdPolicy {
        /** Nothing, as with Helm. */
        SKIP,
        /** The missing ones are created. */
        CREATE,
        /** All are applied. */
        REPLACE
    }

    /**
     * A chart that Helm installs.
     *
     * @param path a directory or an archive
     * @param values the options that set its values
     * @param crds those of its {@code crds/} folders
     * @param options further ones of {@code helm upgrade}
     */
    record Chart(
            String label,
            Path path,
            List<String> values,
            List<Manifest> crds,
            List<String> options,
            CrdPolicy crdPolicy)
            implements Version {

        public Chart withValues(List<String> others) {
            return new Chart(label, path, others, crds, options, crdPolicy);
        }
    }

    /**
     * Manifests, or the output of a kustomization, for {@code kubectl apply}.
     *
     * @param path a file or a directory
     */
    record Plain(String label, Path path, List<Manifest> manifests) implements Version {}

    /**
     * Manifests that Flux or Argo CD applies.
     *
     * @param chart the one that they were rendered from, or null
     */
    record Synced(String label, List<Manifest> manifests, SyncPolicy policy, @Nullable Chart chart)
            implements Version {}

    /** A release that Helm uninstalls. */
    record Uninstalled(String label) implements Version {}

    /** Returns the chart behind a version, or null. */
    static @Nullable Chart chartOf(@Nullable Version version) {
        return version instanceof Synced synced
                ? synced.chart
                : version instanceof Chart chart ? chart : null;
    }
}
