package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;

/**
 * The arguments of a rehearsal, as those of {@code kaptan rehearse}.
 *
 * @param versions the old and the new version, or only the new one
 * @param kubernetesVersions empty for the latest
 * @param baseline null for none
 */
public record RehearsalSettings(
        List<String> versions,
        Tool tool,
        List<Path> setup,
        List<String> kubernetesVersions,
        boolean rollback,
        @Nullable Path baseline) {

    /** How Helm or kubectl is called. */
    public record Tool(
            String release,
            String namespace,
            List<Path> values,
            List<String> assignments,
            List<String> options) {}
}
