package dev.kaptan.gateway.reload;

import dev.kaptan.service.HostName;
import dev.kaptan.service.Sha256;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.time.Clock;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Upstream's {@code apiserver_*_config_controller_*} metrics for one kind of configuration file.
 */
public final class ConfigReloadMetrics implements ReloadListener {

    private final Clock clock;
    private final OutcomeMeters success;
    private final OutcomeMeters failure;

    /**
     * The meters for one reload outcome, success or failure.
     *
     * @param seconds the epoch time of the last such reload, or 0 if there was none
     */
    private record OutcomeMeters(Counter count, AtomicLong seconds) {}

    /**
     * Registers the metrics.
     *
     * @param configuration {@code authentication}, {@code authorization} or {@code encryption}
     */
    public ConfigReloadMetrics(String configuration, MeterRegistry meters, Clock clock) {
        this.clock = clock;
        this.success = outcome(configuration, "success", meters);
        this.failure = outcome(configuration, "failure", meters);
    }

    private static OutcomeMeters outcome(
            String configuration, String status, MeterRegistry meters) {
        String name = "apiserver." + configuration + ".config.controller.automatic.reload";
        var tags = Tags.of("status", status, "apiserver_id_hash", serverHash());
        var seconds = new AtomicLong();
        Gauge.builder(name + ".last.timestamp.seconds", seconds::get)
                .description("Time of the last reload of the file")
                .tags(tags)
                .strongReference(true)
                .register(meters);
        Counter count =
                Counter.builder(name + "s")
                        .description("Number of reloads of the file")
                        .tags(tags)
                        .register(meters);
        return new OutcomeMeters(count, seconds);
    }

    /**
     * Returns a hash of the host name, which distinguishes servers without revealing their names.
     */
    private static String serverHash() {
        return "sha256:" + Sha256.hex("apiserver-" + HostName.get());
    }

    @Override
    public void changed(boolean usable) {
        OutcomeMeters outcome = usable ? success : failure;
        outcome.count().increment();
        outcome.seconds().set(clock.instant().getEpochSecond());
    }
}
