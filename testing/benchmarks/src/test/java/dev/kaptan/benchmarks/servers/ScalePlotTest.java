package dev.kaptan.benchmarks.servers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

@Tag("integration")
class ScalePlotTest {

    @Test
    void plotsValuesLinearlyOverALogarithmicAxis() {
        var panel =
                new ScalePlot.Panel(
                        "MB",
                        Map.of(
                                Side.JVM,
                                List.of(0.0, 100.0, 200.0),
                                Side.KUBERNETES,
                                List.of(200.0, 300.0, 390.0)));

        assertThat(new ScalePlot(List.of(100, 1000, 10_000), List.of(panel)).svg())
                .contains("points='0.0,220.0 160.0,165.0 320.0,110.0'", ">400<", ">10,000<");
    }
}
