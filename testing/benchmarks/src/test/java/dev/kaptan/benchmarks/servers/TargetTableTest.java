package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.TargetTable.Target.atLeast;
import static dev.kaptan.benchmarks.servers.TargetTable.Target.atMost;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("integration")
class TargetTableTest {

    @Test
    void judgesKaptansResultDividedByTheOthers() {
        var table = new TargetTable("Kubernetes");
        var rounds = new AlternatingRounds<>(List.of(List.of(2.0), List.of(4.0)));

        table.add("time", rounds, each -> each, 1, atMost(0.75));
        table.add("rate", rounds, each -> each, 0, atLeast(2));

        assertThat(table.report().markdown().lines())
                .containsSubsequence(
                        "| Measurement | Kubernetes | Kaptan | Ratio | Target |",
                        "| time | 4.0 | 2.0 | 0.50 | at most 0.75: met |",
                        "| rate | 4 | 2 | 0.50 | at least 2.00: missed |");
    }

    @Test
    void eachFormHasItsOwnRatioAndTarget() throws Exception {
        var table = new TargetTable(List.of(Side.JVM, Side.NATIVE, Side.KUBERNETES));
        var seconds = List.of(3.0, 2.0, 4.0);
        var rounds =
                AlternatingRounds.of(
                        "time", 3, 1, 1, (server, round) -> round * seconds.get(server));

        table.add("time", rounds, each -> each, 0, atMost(1), atMost(0.25));

        assertThat(table.report().markdown().lines())
                .containsSubsequence(
                        "| Measurement | Kubernetes | Kaptan | Ratio | Target | Kaptan, native |"
                                + " Ratio | Target |",
                        "| time | 4 | 3 | 0.75 | at most 1.00: met | 2 | 0.50 | at most 0.25:"
                                + " missed |");
    }

    @Test
    void withoutKubernetesNoTargetIsJudged() {
        var table = new TargetTable(List.of(Side.JVM, Side.NATIVE));

        table.add(
                "time",
                new AlternatingRounds<>(List.of(List.of(4.0), List.of(2.0))),
                each -> each,
                0,
                atMost(1));

        assertThat(table.report().markdown().lines()).contains("| time | 2 | 4 | 2.00 |  |");
    }
}
