package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;

class MemoizedFeatureProbeTest {

    @Test
    void isMadeOnce() {
        var attempts = new AtomicInteger();
        var trial = new MemoizedFeatureProbe(() -> "refusal " + attempts.incrementAndGet());
        assertThat(trial.isRefused()).isFalse();
        assertThat(trial.outcome()).isEqualTo(new MemoizedFeatureProbe.FeatureProbeResult(true, "refusal 1"));
        assertThat(trial.outcome()).isEqualTo(new MemoizedFeatureProbe.FeatureProbeResult(false, "refusal 1"));
        assertThat(trial.isRefused()).isTrue();
    }

    @Test
    void isMadeAgainIfItFailed() {
        var attempts = new AtomicInteger();
        var trial =
                new MemoizedFeatureProbe(() -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw ContainerRuntimeException.of(Kind.ENGINE_UNAVAILABLE, "away");
                    }
                    return null;
                });
        assertThatThrownBy(trial::outcome).isInstanceOf(ContainerRuntimeException.class).hasMessage("away");
        assertThat(trial.outcome().refusal()).isNull();
        assertThat(trial.isRefused()).isFalse();
    }
}
