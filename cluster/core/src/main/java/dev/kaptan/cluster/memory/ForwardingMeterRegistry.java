package dev.kaptan.cluster.memory;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.micrometer.core.instrument.distribution.pause.PauseDetector;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;

/**
 * Registers its meters in another registry, and removes them from it when it is cleared. A
 * composite registry cannot do that: if the other is a composite too, as Spring Boot's may be, it
 * bypasses that one.
 */
final class ForwardingMeterRegistry extends MeterRegistry {

    private final MeterRegistry target;

    ForwardingMeterRegistry(MeterRegistry target) {
        super(Clock.SYSTEM);
        this.target = target;
        config().onMeterRemoved(target::remove);
    }

    @Override
    protected <T> Gauge newGauge(Meter.Id id, @Nullable T object, ToDoubleFunction<T> value) {
        return Gauge.builder(id.getName(), object, value)
                .tags(id.getTagsAsIterable())
                .description(id.getDescription())
                .baseUnit(id.getBaseUnit())
                .register(target);
    }

    @Override
    protected Counter newCounter(Meter.Id id) {
        return Counter.builder(id.getName())
                .tags(id.getTagsAsIterable())
                .description(id.getDescription())
                .baseUnit(id.getBaseUnit())
                .register(target);
    }

    @Override
    protected <T> FunctionCounter newFunctionCounter(
            Meter.Id id, T object, ToDoubleFunction<T> count) {
        return FunctionCounter.builder(id.getName(), object, count)
                .tags(id.getTagsAsIterable())
                .description(id.getDescription())
                .baseUnit(id.getBaseUnit())
                .register(target);
    }

    @Override
    protected Timer newTimer(
            Meter.Id id, DistributionStatisticConfig distribution, PauseDetector pauses) {
        var nanos = distribution.getServiceLevelObjectiveBoundaries();
        var buckets =
                nanos == null
                        ? null
                        : DoubleStream.of(nanos)
                                .mapToObj(each -> Duration.ofNanos((long) each))
                                .toArray(Duration[]::new);
        return Timer.builder(id.getName())
                .tags(id.getTagsAsIterable())
                .description(id.getDescription())
                .serviceLevelObjectives(buckets)
                .register(target);
    }

    @Override
    protected <T> FunctionTimer newFunctionTimer(
            Meter.Id id,
            T object,
            ToLongFunction<T> count,
            ToDoubleFunction<T> total,
            TimeUnit unit) {
        return FunctionTimer.builder(id.getName(), object, count, total, unit)
                .tags(id.getTagsAsIterable())
                .description(id.getDescription())
                .register(target);
    }

    @Override
    protected DistributionSummary newDistributionSummary(
            Meter.Id id, DistributionStatisticConfig distribution, double scale) {
        return DistributionSummary.builder(id.getName())
                .tags(id.getTagsAsIterable())
                .description(id.getDescription())
                .baseUnit(id.getBaseUnit())
                .serviceLevelObjectives(distribution.getServiceLevelObjectiveBoundaries())
                .scale(scale)
                .register(target);
    }

    @Override
    protected Meter newMeter(Meter.Id id, Meter.Type type, Iterable<Measurement> measurements) {
        return Meter.builder(id.getName(), type, measurements)
                .tags(id.getTagsAsIterable())
                .description(id.getDescription())
                .baseUnit(id.getBaseUnit())
                .register(target);
    }

    @Override
    protected TimeUnit getBaseTimeUnit() {
        return TimeUnit.SECONDS;
    }

    @Override
    protected DistributionStatisticConfig defaultHistogramConfig() {
        return DistributionStatisticConfig.DEFAULT;
    }
}
