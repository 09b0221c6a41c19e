package dev.kaptan.agent.probe;

import dev.kaptan.agent.plan.ProbeResults;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.Probe;

import org.jspecify.annotations.Nullable;

/** The three types of container probe. */
enum ProbeType {
    STARTUP("Startup"),
    LIVENESS("Liveness"),
    READINESS("Readiness");

    private final String displayName;

    ProbeType(String displayName) {
        this.displayName = displayName;
    }

    /** Returns the name used in events. */
    String displayName() {
        return displayName;
    }

    @Nullable Probe of(PodContainer container) {
        return switch (this) {
            case STARTUP -> container.spec().getStartupProbe();
            case LIVENESS -> container.spec().getLivenessProbe();
            case READINESS -> container.spec().getReadinessProbe();
        };
    }

    ProbeResults with(ProbeResults probeResults, ProbeResult probeResult) {
        return switch (this) {
            case STARTUP -> probeResults.withStartup(probeResult);
            case LIVENESS -> probeResults.withLiveness(probeResult);
            case READINESS -> probeResults.withReadiness(probeResult);
        };
    }
}
