package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The options of an exploration, as the command has them. */
public record ExplorationSettings(
        Files files,
        Selection selection,
        Timing timing,
        Map<String, List<String>> ignoredFields,
        boolean hasTest) {

    /**
     * @param manifests what each run's cluster has already; only the CRDs are read
     * @param baseline the text of that file
     */
    public record Files(
            List<ManifestText> manifests,
            List<ManifestText> samples,
            List<List<ManifestText>> then,
            List<ManifestText> rbac,
            String baseline) {}

    /**
     * @param only the IDs of properties; empty for all
     */
    public record Selection(
            List<String> only,
            List<String> skipped,
            @Nullable String replay,
            int budget,
            int edits,
            @Nullable Duration time) {}

    public record Timing(Duration quietPeriod, Duration timeout, Duration requeueDelay) {}
}
