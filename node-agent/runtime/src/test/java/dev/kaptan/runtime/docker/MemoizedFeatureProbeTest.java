package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;

class MemoizedFeatureProbeTest {

    @Test
    void runsOnce() {
        var attempts = new AtomicInteger();
        var featureProbe = new MemoizedFeatureProbe(() -> "refusal " + attempts.incrementAndGet());
        assertThat(featureProbe.isRejected()).isFalse();
        assertThat(featureProbe.outcome())
                .isEqualTo(new MemoizedFeatureProbe.FeatureProbeResult(true, "refusal 1"));
        assertThat(featureProbe.outcome())
                .isEqualTo(new MemoizedFeatureProbe.FeatureProbeResult(false, "refusal 1"));
        assertThat(featureProbe.isRejected()).isTrue();
    }

    @Test
    void runsAgainAfterAFailure() {
        var attempts = new AtomicInteger();
        var featureProbe =
                new MemoizedFeatureProbe(() -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw ContainerRuntimeException.of(Kind.ENGINE_UNAVAILABLE, "away");
                    }
                    return null;
                });
        assertThatThrownBy(featureProbe::outcome)
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessage("away");
        assertThat(featureProbe.outcome().rejection()).isNull();
        assertThat(featureProbe.isRejected()).isFalse();
    }
}
