package dev.kaptan.standalone.run.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NativeSizeAdviceTest {

    @Test
    void onlyAClusterAboveTheLimitIsToldToMove() {
        assertThat(NativeSizeAdvice.forPods(NativeSizeAdvice.MAX_PODS)).isEmpty();
        assertThat(NativeSizeAdvice.forPods(7000).orElseThrow())
                .contains("7000 Pods", "kaptan restart");
    }
}
