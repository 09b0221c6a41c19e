package dev.kaptan.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class MeasurementSampleTest {

    @Test
    void computesQuantilesByRank() {
        MeasurementSample sample = MeasurementSample.of(5, 1, 4, 2, 3);
        assertThat(sample.median()).isEqualTo(3);
        assertThat(sample.quantile(0.99)).isEqualTo(5);
        assertThat(sample.quantile(0.2)).isEqualTo(1);
        assertThat(sample.summary(1)).isEqualTo("3.0 [1.0..5.0]");
        assertThat(MeasurementSample.of(Double.NaN, Double.NaN).summary(1)).isEqualTo("-");
    }

    @Test
    void rejectsAnEmptySample() {
        assertThatThrownBy(() -> MeasurementSample.of()).hasMessage("nothing was measured");
    }
}
