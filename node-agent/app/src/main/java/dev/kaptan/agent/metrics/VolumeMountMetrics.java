package dev.kaptan.agent.metrics;

import dev.kaptan.agent.volume.VolumeOperationListener;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.time.Duration;

/** Records upstream's {@code storage_operation_duration_seconds} for volume setups and updates. */
public record VolumeMountMetrics(MeterRegistry registry) implements VolumeOperationListener {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(100),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(15),
        Duration.ofSeconds(50),
        Duration.ofSeconds(300)
    };

    @Override
    public void onAttempt(String plugin, Duration took, boolean succeeded) {
        Timer.builder("storage.operation.duration")
                .description("Time to set up a volume")
                .tag("migrated", "false")
                .tag("operation_name", "volume_mount")
                .tag("status", succeeded ? "success" : "fail-unknown")
                .tag("volume_plugin", plugin)
                .serviceLevelObjectives(BUCKETS)
                .register(registry)
                .record(took);
    }
}
